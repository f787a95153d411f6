// SPDX-License-Identifier: Apache-2.0
// The sentence at the top, and the lines around it.
import {h} from './dom.js';
import {count} from './format.js';
import {mark} from './marks.js';

export function age(verdict) {
  return h('span', {class: verdict.isLive ? 'age live' : 'age warn'}, verdict.age);
}

export function headline({level, sentence}, name) {
  const words = sentence.startsWith(`${name} `) ? `Cluster “${name}”${sentence.slice(name.length)}` : sentence;
  return [mark(level), h('h1', {}, words)];
}

export function facts(state, verdict) {
  if (verdict.isStale) return 'Everything below is the last known state.';
  if (state.groupCount === 0) return 'The members are unknown.';
  const all = state.grid.filter(row => row.leader).length;
  const answering = all - Object.keys(state.silentSince).length;
  const hasMany = state.groupCount > 1;
  return [
    h('span', {}, `${answering} of ${count(all, 'server')} answering`),
    hasMany && h('span', {}, count(state.groupCount, 'group')),
    state.identity
      ? h('span', {}, hasMany ? `Identity of group ${state.firstGroup}: ` : 'Identity ', h('code', {}, state.identity))
      : h('span', {}, 'No identity, because the cluster has not formed yet'),
  ];
}
