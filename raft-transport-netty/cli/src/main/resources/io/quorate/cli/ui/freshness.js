// SPDX-License-Identifier: Apache-2.0
// Decides whether the page may still believe its data.
import {duration} from './format.js';

export const STALE_MILLIS = 4000;

/** The answer of a tool that has another token than this page. */
export const REFUSED = {note: 'This address is outdated. Open the one that quorate ui has printed at its last start.'};

/**
 * Returns what the top of the page says.
 *
 * @param state the last state from the tool, or null
 * @param age milliseconds since the tool has asked the servers for that state
 * @param hasFailed whether the last request to the tool has failed, or REFUSED
 */
export function judge(state, age, hasFailed) {
  const stale = {isStale: true, level: 'unknown'};
  if (!state) {
    return {...stale, sentence: hasFailed ? 'quorate ui does not answer.' : 'Connecting…', age: 'No data'};
  }
  const old = state.answeredAt < 0 ? 'No data' : `Data is ${duration(age + state.time - state.answeredAt)} old`;
  if (hasFailed === REFUSED) return {...stale, sentence: REFUSED.note, age: old};
  if (hasFailed || age > STALE_MILLIS) {
    const why = hasFailed ? 'does not answer' : 'sends nothing new';
    return {...stale, sentence: `The state of ${state.cluster} is unknown: quorate ui ${why}.`, age: old};
  }
  const isLive = state.answeredAt === state.time;
  return {isStale: false, isLive, level: state.level, sentence: state.sentence, age: isLive ? 'Live' : old};
}

/** Returns a function for the time since now. One clock stops in standby, and the other can be set back. */
export function stopwatch() {
  const [wall, steady] = [Date.now(), performance.now()];
  return () => Math.max(Date.now() - wall, performance.now() - steady);
}
