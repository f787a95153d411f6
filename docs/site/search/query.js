// SPDX-License-Identifier: Apache-2.0
//
// Turns a query into clauses: one for each word, each two neighbouring words, each name in camel case, and the whole.
// A clause has the reader's own term, and the weights of all terms that satisfy it.

const PACKAGE_OR_PREFIX = /\b(?:java|io\.quorate)(?:\.[a-z]+)*\.|\bquorate\./g;
const SUFFIX_OF_PROMETHEUS = /(?<=\braft_\w+?)(?:_(?:seconds|bytes|count|sum|max|bucket|total))+\b/g;
const PAIR_WEIGHT = 0.25;
const SYNONYM_WEIGHT = 0.8;
/** The weight of a longer word if the last word of the query is already a whole one. */
const COMPLETION_WEIGHT = 0.2;

const synonyms = new Map();
for (const line of SYNONYMS.trim().split(/\n+/)) {
  const termOf = phrase => wordsOf(phrase.toLowerCase()).map(stem).join(" ");
  const [asked, found = asked] = line.split(">").map(side => side.split(",").map(termOf));
  asked.forEach(term => synonyms.set(term, [...synonymsOf(term), ...found]));
}

function clausesOf(query, index) {
  const text = query.replace(PACKAGE_OR_PREFIX, " ").replace(SUFFIX_OF_PROMETHEUS, "");
  const words = wordsOf(text);
  return [
    ...words.map((_, i) => wordClause(words[i - 1], words[i], words[i + 1], index)),
    ...words.slice(1).map((word, i) => pairClause(stem(words[i]), stem(word))),
    ...namesOf(text).map(name => clause(stem(name), 1, [])),
    clause(exactTermOf(text), 1, []),
  ];
}

function wordClause(previous, word, next, index) {
  const term = stem(word);
  const phrases = [[previous, word], [word, next]].filter(phrase => phrase.every(Boolean));
  const completions = next ? [] : completionsOf(word, index.vocabulary);
  return clause(term, 1, [
    ...weigh(completions, index.has(term) ? COMPLETION_WEIGHT : SYNONYM_WEIGHT),
    ...weigh([
      ...synonymsOf(term),
      ...phrases.flatMap(phrase => synonymsOf(phrase.map(stem).join(" "))),
      ...phrases.map(phrase => stem(phrase.join(""))), // "time out" finds "timeout"
      ...splitsOf(word, index.vocabulary), // "rollback" finds "roll back"
    ], SYNONYM_WEIGHT),
  ]);
}

function pairClause(first, second) {
  return clause(`${first} ${second}`, PAIR_WEIGHT, weigh([
    `${second} ${first}`,
    ...synonymsOf(first).map(term => `${term} ${second}`),
    ...synonymsOf(second).map(term => `${first} ${term}`),
  ], SYNONYM_WEIGHT));
}

/** Makes a clause in which the last weight of a repeated term counts. */
function clause(term, weight, alternatives) {
  return {term, weight, terms: new Map([...alternatives, [term, 1]])};
}

function weigh(terms, weight) {
  return terms.map(term => [term, weight]);
}

function synonymsOf(term) {
  return synonyms.get(term) ?? [];
}

function completionsOf(prefix, vocabulary) {
  return [...vocabulary].filter(word => word.startsWith(prefix)).map(stem);
}

function splitsOf(word, vocabulary) {
  return [...word].map((_, at) => [word.slice(0, at), word.slice(at)])
    .filter(parts => parts.every(part => part.length > 1 && vocabulary.has(part)))
    .map(parts => parts.map(stem).join(" "));
}
