// SPDX-License-Identifier: Apache-2.0
// The panel of one group: its picture, and the progress of each server.
import {h} from './dom.js';
import {duration, number} from './format.js';
import {picture} from './picture.js';

/** The bars show only the end of the log, because any lag would vanish beside millions of entries. */
const MIN_WINDOW = 1000;

export function servers(state, wantedGroup) {
  const group = state.group;
  if (!group) return [h('h2', {}, 'Servers'), h('p', {class: 'quiet'}, 'No server reports a group.')];
  const hasMany = state.groupCount > 1;
  const silences = new Map(Object.entries(state.silentSince));
  const bound = id => state.silentLonger.includes(id) ? 'at least ' : '';
  const members = group.members.map(member => ({
    ...member,
    absence: silences.has(member.id) ? `silent for ${bound(member.id)}${duration(state.time - silences.get(member.id))}` : 'group not running',
  }));
  const size = Math.max(1, Math.min(group.commit, Math.max(MIN_WINDOW, ...members.map(member => 2 * member.lag))));
  const width = index => `${Math.max(0, Math.min(100, 100 - 100 * (group.commit - index) / size))}%`;
  const isOther = wantedGroup !== '' && wantedGroup !== group.id;
  return [
    h('div', {class: 'head'},
      h('h2', {}, hasMany ? `Servers of group ${group.id}` : 'Servers'),
      hasMany && h('p', {class: 'quiet'}, isOther ? `No server reports a group ${wantedGroup}.` : group.sentence)),
    h('div', {class: 'split'},
      picture(members, group.leader),
      h('div', {},
        h('ul', {}, members.map(member => progress(member, width))),
        h('p', {class: 'legend'},
          h('span', {}, h('i', {class: 'applied'}), 'applied'),
          h('span', {}, h('i', {class: 'committed'}), 'committed'),
          size < group.commit && h('span', {}, `bars show the last ${number(size)} entries`)))),
  ];
}

function progress(member, width) {
  const {id, address, role, commit, applied, lag} = member;
  const isTroubled = !role || member.findings.length > 0;
  const level = member.level === 'bad' ? 'bad' : isTroubled ? 'warn' : 'good';
  const indexes = `commit ${number(commit)} · ${applied === null ? 'no state machine' : `applied ${number(applied)}`}`;
  return h('li', {class: `progress ${level}`, 'data-server': id},
    h('p', {}, h('b', {}, id), h('span', {class: 'quiet'}, address),
      h('span', {class: 'end'}, role ? `lag ${number(lag)}` : member.absence)),
    h('svg', {class: 'bar', 'aria-hidden': 'true'},
      role && h('rect', {class: 'committed', y: 3, height: 2, width: width(commit)}),
      role && applied !== null && h('rect', {class: 'applied', height: 8, rx: 4, width: width(applied)})),
    h('p', {class: 'quiet'}, role ? indexes : 'indexes unknown', h('span', {class: 'end'}, member.findings.join(', '))));
}
