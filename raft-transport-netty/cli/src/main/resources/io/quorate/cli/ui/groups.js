// SPDX-License-Identifier: Apache-2.0
// The grid of all groups. It is one stop for the tab key, and the arrow keys move inside it.
import {h} from './dom.js';
import {number} from './format.js';

const STATES = {good: ['', 'healthy'], warn: ['!', 'serving with findings'], bad: ['×', 'not serving'], unknown: ['?', 'unknown']};

/** Up to this number, the groups are tabs, because a row for each server would be mostly empty. */
const MAX_TABS = 6;

export function groups(state) {
  if (state.groupCount <= MAX_TABS) return tabs(state);
  const levels = state.grid.flatMap(row => row.cells.map(([, level]) => level));
  const hidden = state.groupCount - levels.length;
  return [
    h('div', {class: state.groupCount <= 60 ? 'few' : 'many'}, state.grid.map(one => row(one, state))),
    h('p', {class: 'legend'},
      Object.entries(STATES).map(([level, [sign, words]]) => h('span', {},
        h('i', {class: `cell ${level}`}, sign), `${words}: ${number(levels.filter(one => one === level).length)}`)),
      hidden > 0 && h('span', {}, `not drawn: ${number(hidden)}`)),
  ];
}

function tabs(state) {
  const all = state.grid.flatMap(({leader, cells}) => cells.map(([id, level]) => ({id, level, leader})));
  return h('div', {class: 'cells tabs'}, all.sort((a, b) => a.id - b.id).map(({id, level, leader}) =>
    cell(id, level, state, [h('b', {}, `Group ${id} ${STATES[level][0]}`), leader ? `${leader} leads` : 'No leader'])));
}

function row({leader, count, cells}, state) {
  const leads = Object.hasOwn(state.silentSince, leader) ? 'silent' : `leads ${number(count)}`;
  return h('div', {class: 'row'},
    h('p', {}, h('b', {}, leader || 'No leader'), h('span', {class: 'quiet'}, leader ? leads : number(count))),
    h('div', {class: 'cells'}, cells.map(([id, level]) => cell(id, level, state))));
}

function cell(id, level, state, content) {
  const [sign, words] = STATES[level];
  const isChosen = id === state.group.id;
  const title = `Group ${id}: ${words}`;
  return h('button',
    {class: `cell ${level}`, 'data-group': id, title, 'aria-label': title, 'aria-current': isChosen, tabindex: isChosen ? 0 : -1},
    content ?? (state.groupCount <= 60 ? `${id} ${sign}` : sign));
}

/** Returns the cell to which a key leads, if any. */
export function neighbour(from, key) {
  const all = [...document.querySelectorAll('button.cell')];
  const at = all.indexOf(from);
  const isInColumn = other => other.offsetLeft === from.offsetLeft;
  switch (key) {
    case 'ArrowLeft': return all[at - 1];
    case 'ArrowRight': return all[at + 1];
    case 'ArrowUp': return all.slice(0, at).findLast(isInColumn);
    case 'ArrowDown': return all.slice(at + 1).find(isInColumn);
    case 'Home': return all[0];
    case 'End': return all.at(-1);
    default: return undefined;
  }
}
