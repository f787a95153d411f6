// SPDX-License-Identifier: Apache-2.0
// The table of locks and elections. Those with the most waiters come first.
import {h} from './dom.js';
import {duration, number} from './format.js';
import {STALE_MILLIS} from './freshness.js';

const COLUMNS = [
  ['Name', row => row.name],
  ['Kind', row => row.kind],
  ['Holder', row => row.holder || '–'],
  ['Waiting', row => number(row.waiters)],
  ['Watched for', row => duration(row.heldFor)],
  ['Lease left', row => duration(row.leaseLeft)],
  ['Token', row => row.token],
];

const LONG_LEASE_MILLIS = 5 * 60000;
const MAX_FINDINGS = 5;

const isBlocking = row => row.kind === 'handle' && row.waiters > 0 && row.leaseLeft > LONG_LEASE_MILLIS;

/** Quotes a name for a shell, and keeps the CLI from taking it for an option. */
const argument = name => `${name.startsWith('-') ? '-- ' : ''}'${name.replaceAll("'", "'\\''")}'`;

/** Returns a finding for each lock whose waiters would wait for long if its holder had died. */
export function lockFindings({rows = [], group}) {
  return rows.filter(isBlocking).slice(0, MAX_FINDINGS).map(({name, holder, waiters, leaseLeft, token}) => ({
    level: 'warn',
    kind: 'long-lease',
    problem: `${number(waiters)} ${waiters === 1 ? 'waits' : 'wait'} for ${name}, `
      + `which ${holder || 'its holder'} can keep for another ${duration(leaseLeft)}.`,
    advice: `If the holder has crashed, run quorate lock release --group ${group} ${argument(name)} ${token}. `
      + 'The cluster cannot tell whether it still runs, so make sure first, or two may work at once.',
  }));
}

export function locks({rows, note, group, age}) {
  const remarks = [
    note,
    age > STALE_MILLIS && `This list is ${duration(age)} old.`,
    rows?.length === 0 && !note && `No lock is held. Group ${group} keeps the locks.`,
    rows?.some(row => row.kind === 'handle' && row.waiters > 0) && [
      'A handle outlives its holder until its lease ends. Once the holder has surely stopped, free it with ',
      h('code', {}, `quorate lock release NAME TOKEN --group ${group}`), '.'],
  ];
  return [rows?.length > 0 && table(rows), remarks.filter(Boolean).map(remark => h('p', {class: 'quiet'}, remark))];
}

function table(rows) {
  return h('table', {},
    h('thead', {}, h('tr', {}, COLUMNS.map(([name]) => h('th', {scope: 'col'}, name)))),
    h('tbody', {}, [...rows].sort((a, b) => b.waiters - a.waiters).map(row =>
      h('tr', {class: isBlocking(row) && 'warn'}, COLUMNS.map(([name, valueOf]) => h('td', {'data-name': name}, valueOf(row)))))));
}
