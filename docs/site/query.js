// SPDX-License-Identifier: Apache-2.0
//
// Rewrites each query on its way to the theme's search worker. The theme reads punctuation as operators, so it would
// drop the name in "NotLeaderException: ...". It also takes each word as a prefix, so "add" would find "addresses" first.
{
  const QUERY_MESSAGE = 2;
  const PACKAGE_OR_PREFIX = /\b(?:java|io\.quorate)(?:\.[a-z]+)*\.|\bquorate\./g;
  const FILLER = /^(?:a|an|the|i|my|is|are|do|does|how|what|why|to|of|in|on|for|with|it|its|that|so|and|but|am|can|if|when|where|which|from|during|between|across|after|than|use|need)$/i;
  // Without its ending, "corrupted" also finds "corrupt", and "sharding" finds "shard".
  const ENDING = /^(\w{4,}?)(?:ies|ing|ed|s|(?<=[crt])y)$/i;
  // The manual has one word for each thing, and readers have several.
  const SYNONYMS = new Map(Object.entries({
    node: "server", replica: "server", peer: "server", master: "leader", ssl: "tls", mtls: "tls", cert: "certificate",
    ram: "heap", oom: "OutOfMemoryError", wal: "log", k8s: "kubernetes", majority: "quorum", custom: "own",
    maximum: "limits", option: "setting", renew: "rotate",
  }));

  const rewrite = query => {
    const all = query.replace(PACKAGE_OR_PREFIX, " ").match(/\w+(?:\.\d+)*/g) ?? [];
    const words = all.filter(word => all.length === 1 || !FILLER.test(word));
    // A word with a weight must match as a whole. The last word may be unfinished.
    const prefixes = words.filter((word, i) => word.length > 3 || i === words.length - 1);
    const synonyms = words.flatMap(word => SYNONYMS.get(word.toLowerCase().replace(/(?<=\w{4})s$/, "")) ?? []);
    return [
      ...words.map(word => word + "^4"),
      ...synonyms.map(word => word + "^2"),
      ...prefixes.map(word => word.replace(ENDING, "$1")),
    ].join(" ");
  };

  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (message, ...rest) {
    post.call(this, message?.type === QUERY_MESSAGE ? {...message, data: rewrite(message.data)} : message, ...rest);
  };
}
