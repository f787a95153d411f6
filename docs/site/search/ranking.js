// SPDX-License-Identifier: Apache-2.0
//
// Ranks the entries of the index with BM25F. search_index.py says what the fields of an entry contain.

// In a field that is longer than its usual number of terms, each term counts less.
const FIELDS = {
  title: {weight: 7, usualLength: 5, lengthEffect: 0.5},
  alias: {weight: 7, usualLength: 5, lengthEffect: 0.5},
  page: {weight: 3, usualLength: 5, lengthEffect: 0},
  links: {weight: 3, usualLength: 10, lengthEffect: 0.75},
  topics: {weight: 1.5, usualLength: 10, lengthEffect: 0},
  messages: {weight: 2, usualLength: 10, lengthEffect: 0},
  text: {weight: 1, usualLength: 150, lengthEffect: 0.5},
  code: {weight: 0.3, usualLength: 100, lengthEffect: 0.5},
};
/** The weighted frequency at which a term earns half of its highest score. */
const HALF_SATURATION = 2.5;
/** What an entry gains if it satisfies all clauses of a query. */
const COVERAGE_BONUS = 0.4;

class Index {
  /** The words of the entries, before stemming. */
  vocabulary = new Set();
  #size;
  /** The weighted frequency of each term in each entry that has it. */
  #frequencies = new Map();

  constructor(entries) {
    this.#size = entries.length;
    for (const entry of entries) {
      for (const [field, {weight, usualLength, lengthEffect}] of Object.entries(FIELDS)) {
        const terms = termsOf(entry[field] ?? "", word => this.#learn(word));
        const frequency = weight / (1 - lengthEffect + lengthEffect * terms.length / usualLength);
        terms.forEach(term => this.#add(term, entry, frequency));
      }
      for (const name of [entry.title, entry.name].filter(Boolean)) {
        this.#add(exactTermOf(name), entry, FIELDS.title.weight);
      }
    }
  }

  has(term) {
    return this.#frequencies.has(term);
  }

  /** Returns the entries that satisfy any of the clauses, with their scores and the best first. */
  search(clauses) {
    const sums = new Map();
    let whole = 0;
    for (const clause of clauses) {
      const importance = clause.weight * this.#rarityOf(clause);
      whole += importance;
      for (const [entry, score] of this.#scoresOf(clause)) {
        const sum = sums.get(entry) ?? {score: 0, covered: 0};
        sums.set(entry, {score: sum.score + clause.weight * score, covered: sum.covered + importance});
      }
    }
    return [...sums]
      .map(([entry, sum]) => ({entry, score: sum.score * entry.boost * (1 + COVERAGE_BONUS * sum.covered / whole)}))
      .sort((a, b) => b.score - a.score);
  }

  /** Adds a word to the vocabulary, and returns its stem. */
  #learn(word) {
    this.vocabulary.add(word);
    return stem(word);
  }

  #add(term, entry, frequency) {
    if (!this.has(term)) {
      this.#frequencies.set(term, new Map());
    }
    const entries = this.#frequencies.get(term);
    entries.set(entry, (entries.get(entry) ?? 0) + frequency);
  }

  /** Scores each entry by its best term of the clause, so that several synonyms do not add up. */
  #scoresOf(clause) {
    const scores = new Map();
    const limit = this.#rarityOf(clause); // A rare synonym must not outrank the reader's own word.
    for (const [term, weight] of clause.terms) {
      const highest = weight * Math.min(limit, this.#idf(term));
      for (const [entry, frequency] of this.#frequencies.get(term) ?? []) {
        scores.set(entry, Math.max(scores.get(entry) ?? 0, highest * frequency / (frequency + HALF_SATURATION)));
      }
    }
    return scores;
  }

  #rarityOf(clause) {
    return this.#idf(clause.term) || Math.max(...[...clause.terms.keys()].map(term => this.#idf(term)));
  }

  /** Returns the inverse document frequency, or 0 for a term that no entry has. */
  #idf(term) {
    const count = this.#frequencies.get(term)?.size;
    return count ? Math.log(1 + (this.#size - count + 0.5) / (count + 0.5)) : 0;
  }
}
