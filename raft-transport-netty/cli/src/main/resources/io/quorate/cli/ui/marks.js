// SPDX-License-Identifier: Apache-2.0
// A shape for each level, so that no state is told by colour alone.
import {h} from './dom.js';

const MARKS = {
  good: ['healthy', 'M7.5 12.5l3 3 6-6.5'],
  info: ['note', 'M12 11.5v5M12 7.5v.01'],
  warn: ['warning', 'M12 7v6M12 16.8v.01'],
  bad: ['critical', 'M8.5 8.5l7 7M15.5 8.5l-7 7'],
  unknown: ['unknown', 'M9.3 9.5a2.7 2.7 0 1 1 4 2.3c-.8.5-1.3.9-1.3 1.7M12 17v.01'],
};

export function mark(level, place = {}) {
  const [name, d] = MARKS[level];
  return h('svg', {class: `mark ${level}`, viewBox: '0 0 24 24', role: 'img', 'aria-label': name, ...place},
    h('circle', {cx: 12, cy: 12, r: 12}), h('path', {d}));
}
