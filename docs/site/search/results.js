// SPDX-License-Identifier: Apache-2.0
//
// Turns an entry of the index into a result in the theme's format, whose titles and texts are HTML.

const EXCERPT_CHARACTERS = 280;

/** Returns the section and its page. The theme shows the title of the page, and below it the section. */
function resultOf({entry, score}, page, clauses) {
  const isMatch = word => termsOf(word).some(term => clauses.some(clause => clause.terms.get(term) >= SYNONYM_WEIGHT));
  const excerpt = excerptOf(entry, clauses);
  // The theme marks these words on the page that the reader opens.
  const words = `${entry.title} ${excerpt}`.match(WORD)?.filter(isMatch) ?? [];
  const section = {
    location: entry.location,
    title: marked(entry.title, isMatch),
    text: `<p>${marked(excerpt, isMatch)}</p>`,
    terms: Object.fromEntries(words.map(word => [word.toLowerCase(), true])),
    score,
  };
  return entry === page ? [section]
    : [section, {location: page.location, title: marked(page.title, isMatch), text: "", terms: {}, score: 0}];
}

/** Returns the text from the first of the sentences that, together with the title, satisfy the most clauses. */
function excerptOf(entry, clauses) {
  const text = entry.text || entry.code;
  const sentences = text.split(/(?<=[.?]) /);
  const counts = sentences.map(sentence => termsOf(`${entry.title} ${sentence}`))
    .map(terms => clauses.filter(clause => terms.some(term => clause.terms.has(term))).length);
  const start = text.length > EXCERPT_CHARACTERS ? counts.indexOf(Math.max(...counts)) : 0;
  const rest = sentences.slice(start).join(" ");
  return rest.length > EXCERPT_CHARACTERS ? rest.slice(0, EXCERPT_CHARACTERS).replace(/ \S*$/, " …") : rest;
}

function marked(text, isMatch) {
  return text.replace(new RegExp(`[<&]|${WORD.source}`, "gi"),
    part => part === "<" ? "&lt;" : part === "&" ? "&amp;" : isMatch(part) ? `<mark>${part}</mark>` : part);
}
