// SPDX-License-Identifier: Apache-2.0
// Commits, lag and leaders over time, for all groups together.
import {h} from './dom.js';
import {clock, duration, number, withoutSharedStart} from './format.js';

const WIDTH = 1000;
const HEIGHT = 100;
const MIN_MILLIS = 15000;

const isSeen = span => span.unseen < span.to - span.from;

export function timeline(state, origin) {
  const spans = state.timeline;
  if (spans.length === 0) return h('p', {class: 'quiet'}, 'Waiting for the second sample…');
  const end = spans.at(-1).to;
  const start = Math.min(spans[0].from, end - MIN_MILLIS);
  const x = time => WIDTH * (time - start) / (end - start);
  const pauses = runs(spans, span => span.isPaused ? 100 : 0);
  const gaps = runs(spans, span => span.unseen > 0 ? 100 : 0);
  const leaders = [...new Set(spans.flatMap(span => Object.keys(span.leads)))].sort();
  const brief = withoutSharedStart([...leaders, ...state.grid.map(row => row.leader).filter(Boolean)]);
  const shareOf = id => span => Object.hasOwn(span.leads, id) ? Math.max(20, span.leads[id]) : 0;
  const isLive = state.answeredAt === state.time;
  const now = key => isLive && isSeen(spans.at(-1)) ? number(spans.at(-1)[key]) : '–';
  return [
    chart({name: 'Commits a second', key: 'rate', now: now('rate'), least: 10}, spans, x),
    chart({name: 'Highest lag', key: 'lag', now: now('lag'), least: 100}, spans, x),
    leaders.map(id => lane(`${brief(id)} leads`, 'good', runs(spans, shareOf(id)), x)),
    pauses.length > 0 && lane('Paused or unknown', 'bad', pauses, x),
    gaps.length > 0 && lane('Not watched', 'unknown', gaps, x),
    h('div', {class: 'row'}, h('p', {}),
      h('p', {class: 'axis'}, [start, (start + end) / 2, end].map(time => h('time', {}, clock(origin + time))))),
  ];
}

function chart({name, key, now, least}, spans, x) {
  const peak = Math.max(...spans.map(span => span[key]));
  const y = span => HEIGHT - 2 - 0.72 * HEIGHT * span[key] / Math.max(least, peak);
  const parts = runs(spans, isSeen).map(({from, to}) => {
    const own = spans.filter(span => span.from >= from && span.to <= to);
    const points = own.map(span => `L${x((span.from + span.to) / 2).toFixed(1)} ${y(span).toFixed(1)}`);
    return {left: x(from), line: `M${x(from)} ${y(own[0])}${points.join('')}H${x(to)}`};
  });
  const area = parts.map(({left, line}) => `${line}V${HEIGHT}H${left}Z`).join('');
  const line = parts.map(part => part.line).join('');
  return h('div', {class: `row chart ${key}`},
    h('p', {}, h('span', {class: 'quiet'}, name), h('strong', {}, now)),
    h('div', {},
      h('span', {class: 'peak'}, `peak ${number(peak)}`),
      plot(name, h('path', {class: 'area', d: area}), h('path', {class: 'line', d: line}))));
}

/** The height of a block is the share of the groups. */
function lane(name, level, blocks, x) {
  return h('div', {class: `row lane ${level}`},
    h('p', {class: 'quiet'}, name),
    plot(name, blocks.map(({from, to, value}) =>
      h('rect', {x: x(from), width: Math.max(2, x(to) - x(from)), y: HEIGHT - value, height: value},
        h('title', {}, `${name} for ${duration(to - from)}`)))));
}

function plot(name, ...shapes) {
  return h('svg', {viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', role: 'img', 'aria-label': name}, shapes);
}

/** Joins neighbours with the same value, and leaves out those with 0. */
function runs(spans, valueOf) {
  const all = [];
  for (const span of spans) {
    const value = valueOf(span);
    if (all.at(-1)?.value === value) all.at(-1).to = span.to;
    else all.push({from: span.from, to: span.to, value});
  }
  return all.filter(run => run.value > 0);
}
