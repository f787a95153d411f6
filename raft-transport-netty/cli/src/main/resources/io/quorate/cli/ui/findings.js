// SPDX-License-Identifier: Apache-2.0
// The lists of findings and of events.
import {h} from './dom.js';
import {clock, count} from './format.js';
import {mark} from './marks.js';

/** @param ofLocks findings from the list of locks, which is known only while its panel is open */
export function findings(state, verdict, ofLocks) {
  const all = [...state.findings, ...ofLocks];
  if (all.length === 0) {
    if (verdict.level === 'good') return h('p', {class: 'calm'}, mark('good'), 'No server reports a problem.');
    return h('p', {class: 'quiet'}, verdict.isStale ? 'The findings are unknown.' : 'No server has reported a cause yet.');
  }
  const further = state.findingCount - state.findings.length;
  return [
    h('ul', {}, all.map(one => finding(one, state.groupCount > 1))),
    further > 0 && h('p', {class: 'quiet'}, `quorate status shows ${count(further, 'further finding')}.`),
  ];
}

function finding({level, kind, problem, advice, groups, firstGroup}, hasMany) {
  return h('li', {class: `finding ${level}`},
    h('p', {class: 'kind'}, mark(level), kind),
    h('p', {class: 'problem'}, problem),
    h('p', {class: 'advice'}, advice),
    hasMany && groups && h('button', {class: 'link', 'data-group': firstGroup}, `In ${groups}`));
}

export function events(state, origin) {
  const all = [...state.events, {time: 0, text: 'Monitoring started.'}];
  return h('ol', {}, all.map(({time, text, times}) =>
    h('li', {}, h('time', {}, clock(origin + time)), h('span', {}, text.replace(/(\d) s\b/, '$1\u00a0s'), times > 1 && ` (${times} times)`))));
}
