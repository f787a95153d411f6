// SPDX-License-Identifier: Apache-2.0
// Asks the tool again and again, with one request at a time.
import {REFUSED, stopwatch} from './freshness.js';

const TIMEOUT_MILLIS = 5000;

/**
 * @param query returns the parameters of the next request, or null to leave it out
 * @param onAnswer gets the JSON, REFUSED or null, a stopwatch that began with the request, and the parameters
 */
export async function poll(path, pauseMillis, query, onAnswer) {
  try {
    const parameters = query();
    if (parameters) {
      const elapsed = stopwatch();
      onAnswer(await get(`${path}?${new URLSearchParams(parameters)}`), elapsed, parameters);
    }
  } finally {
    setTimeout(poll, pauseMillis, path, pauseMillis, query, onAnswer);
  }
}

async function get(url) {
  try {
    const response = await fetch(url, {signal: AbortSignal.timeout(TIMEOUT_MILLIS)});
    if (response.status === 403) return REFUSED;
    return response.ok ? await response.json() : null;
  } catch {
    return null;
  }
}
