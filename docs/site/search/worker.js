// SPDX-License-Identifier: Apache-2.0
//
// Answers the messages that the theme sends to its search worker.
importScripts("lunr.js", "terms.js", "synonyms.js", "query.js", "ranking.js", "results.js");

const [SETUP, READY, QUERY, RESULT] = [0, 1, 2, 3];
const MAX_RESULTS = 30;
/** The time of a search grows with the query, and a reader may paste a whole log. */
const MAX_QUERY_CHARACTERS = 1000;

let index;
let entries;

addEventListener("message", ({data: {type, data}}) => {
  if (type === SETUP) {
    index = new Index(data.docs);
    entries = new Map(data.docs.map(entry => [entry.location, entry]));
    postMessage({type: READY});
  } else if (type === QUERY) {
    const clauses = clausesOf(data.slice(0, MAX_QUERY_CHARACTERS), index);
    const items = index.search(clauses).slice(0, MAX_RESULTS)
      .map(hit => resultOf(hit, entries.get(hit.entry.location.split("#")[0]), clauses));
    postMessage({type: RESULT, data: {items}});
  }
});
