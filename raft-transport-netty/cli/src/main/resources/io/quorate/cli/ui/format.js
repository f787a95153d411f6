// SPDX-License-Identifier: Apache-2.0
// Numbers and times in words.

const NUMBER = new Intl.NumberFormat('en', {maximumFractionDigits: 0});
const TIME = new Intl.DateTimeFormat('en-GB', {timeStyle: 'medium'});
const DAY = new Intl.DateTimeFormat('en-GB', {day: 'numeric', month: 'short'});

export const number = value => NUMBER.format(value);

export const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`;

export function duration(millis) {
  const seconds = Math.max(0, Math.floor(millis / 1000));
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  if (seconds < 172800) return `${Math.floor(seconds / 3600)} h`;
  return `${Math.floor(seconds / 86400)} days`;
}

/** Returns the time of day, with the date unless that is today. */
export function clock(epochMillis) {
  const day = DAY.format(epochMillis);
  return (day === DAY.format(Date.now()) ? '' : `${day} `) + TIME.format(epochMillis);
}

/** Returns a function that drops the first words of long names if all of them share these words. */
export function withoutSharedStart(names) {
  if (names.length < 2 || names.every(name => name.length <= 12)) return name => name;
  const starts = [...names[0].matchAll(/[-._]/g)].map(({index}) => names[0].slice(0, index + 1));
  const shared = starts.findLast(start => names.every(name => name.startsWith(start) && name !== start));
  return name => shared ? `…${name.slice(shared.length - 1)}` : name;
}

/** Cuts out the middle, because the names of servers often differ only at their end. */
export function shorten(text, length) {
  return text.length <= length ? text : `${text.slice(0, length - 6)}…${text.slice(-5)}`;
}
