// SPDX-License-Identifier: Apache-2.0
//
// Turns a text or a query into terms, which are the stems of its words.

const WORD = /\d+(?:\.\d+)+|[a-z\d]+(?:['’][a-z]+)?/gi;
const CAMEL_HUMP = /(?<=[a-z\d])(?=[A-Z][a-z])|(?<=[A-Z]{2})(?=[A-Z][a-z]{2})/;
// The usual lists also have words that matter here, such as "no", "not", "own" and "down".
const STOP_WORDS = new Set(`a about also am an and any are as at be been but by can could did do does for from
  had has have how i if in into is it its just like me much my need of on or our really should so than that the
  their them then there these they this to via vs want was way we were what when where which why will with would
  you your`.split(/\s+/));

/** A cache, which also has the words of earlier queries. The vocabulary is in the index. */
const stems = new Map();

function stem(word) {
  if (!stems.has(word)) {
    stems.set(word, lunr.stemmer(new lunr.Token(word)).toString());
  }
  return stems.get(word);
}

/** Returns the words of a text without the stop words. A name such as "maxBatchBytes" gives its parts. */
function wordsOf(text) {
  return (text.match(WORD) ?? [])
    .map(word => /n['’]t$|^cannot$/i.test(word) ? "not" : word.replace(/['’].*/, ""))
    .flatMap(word => word.split(CAMEL_HUMP))
    .map(word => word.toLowerCase())
    .filter(word => !STOP_WORDS.has(word));
}

/** Returns each whole name in camel case as one word. */
function namesOf(text) {
  return (text.match(WORD) ?? []).filter(word => CAMEL_HUMP.test(word)).map(name => name.toLowerCase());
}

/** Returns the term by which a whole query finds the entry of that name, in any style: "a.b", "a-b" or "aB". */
function exactTermOf(text) {
  return "=" + text.replace(/\(.*/, "").trim().replace(/[-_#.]([a-z])/g, (_, letter) => letter.toUpperCase());
}

/** Returns all terms under which a text is found: its words, each two neighbours among them, and its names. */
function termsOf(text, stemOf = stem) {
  const words = wordsOf(text).map(stemOf);
  const pairs = words.slice(1).map((word, i) => `${words[i]} ${word}`);
  return [...words, ...pairs, ...namesOf(text).map(stemOf)];
}
