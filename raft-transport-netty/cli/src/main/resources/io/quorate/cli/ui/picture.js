// SPDX-License-Identifier: Apache-2.0
// The servers on a ring. Each keeps its place when the leader changes.
import {h} from './dom.js';
import {shorten, withoutSharedStart} from './format.js';
import {mark} from './marks.js';

const RADIUS = 27;
const CROWN = 'M-10 7-12-6-5-1 0-9 5-1 12-6 10 7Z';
const RACK = 'M-10-9h20v7h-20ZM-10 2h20v7h-20ZM-6-5.5h.01M-6 5.5h.01';

export function picture(members, leaderId) {
  const brief = withoutSharedStart(members.map(member => member.id));
  const names = members.map(member => shorten(brief(member.id), 12));
  const spacing = names.every(name => name.length <= 4) ? 25 : 29;
  const ring = members.length === 1 ? 0 : Math.max(108, spacing * members.length);
  const placed = members.map((member, i) => {
    const angle = 2 * Math.PI * (i - (members.length % 2 === 0 ? 0.5 : 0)) / members.length;
    return {...member, name: names[i], x: -ring * Math.sin(angle), y: -(members.length > 4 ? 0.95 : 0.72) * ring * Math.cos(angle)};
  });
  const leader = placed.find(member => member.id === leaderId);
  const top = Math.min(...placed.map(member => member.y)) - 72;
  const bottom = Math.max(...placed.map(member => member.y)) + 72;
  const half = Math.max(180, ring + 72);
  return h('svg', {class: 'picture', viewBox: `${-half} ${top} ${2 * half} ${bottom - top}`},
    h('g', {}, leader && placed.filter(to => to !== leader && to.kind !== 'no member').map(to => link(leader, to))),
    placed.map(member => server(member, member === leader)));
}

function link(from, to) {
  const style = to.isUnheard ? 'broken warn' : to.role ? 'good' : 'broken unknown';
  return h('g', {class: `edge ${style}`},
    h('line', {x1: from.x, y1: from.y, x2: to.x, y2: to.y}),
    to.isUnheard && h('g', {transform: `translate(${(from.x + to.x) / 2} ${(from.y + to.y) / 2})`},
      h('rect', {x: -35, y: -10, width: 70, height: 20, rx: 10}),
      h('text', {y: 4}, 'not heard')));
}

function server({id, name, role, term, kind, level, findings, absence, x, y}, isLeader) {
  const label = y < -1 ? -RADIUS - 30 : RADIUS + 23;
  return h('g', {class: `server ${isLeader ? 'leader' : role ? 'present' : 'absent'}`, transform: `translate(${x} ${y})`},
    h('title', {}, id),
    h('circle', {class: 'halo', r: RADIUS + 6}),
    h('circle', {class: 'body', r: RADIUS}),
    h('path', {class: 'symbol', d: isLeader ? CROWN : RACK}),
    h('text', {class: 'name', y: label}, `${name} · ${role ?? 'missing'}`),
    h('text', {y: label + 16}, `${kind} · ${role ? `term ${term}` : absence}`),
    findings.length > 0 && mark(level, {x: x < -1 ? -29 : 11, y: -29, width: 18, height: 18}));
}
