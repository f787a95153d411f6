// SPDX-License-Identifier: Apache-2.0
//
// Usage: node docs/site/check_search.js SITE
//
// Runs the search worker of a built site as the theme does, because MkDocs does not notice an error in a script.
const fs = require("fs");
const path = require("path");
const vm = require("vm");

const [SETUP, QUERY] = [0, 2];
/** Each query, and the beginning of an address that must be among its first three results. */
const EXPECTED = {
  "replace a dead server": "operate/membership.html#replace-a-dead-server",
  "io.quorate.NotLeaderException: no leader is known": "operate/troubleshooting.html#notleaderexception",
  "quorate.max-command-bytes": "operate/configuration.html#setting-maxCommandBytes",
  "RaftNode.propose": "api/io/quorate/RaftNode.html#propose",
  "decommission a replica": "operate/membership.html#add-or-remove-a-node",
  // The excerpt of this section has a "<" to escape.
  "<script>alert('&')</script> source <(quorate generate-completion)": "operate/command-line.html#scripts",
};

const site = process.argv[2];
const read = file => fs.readFileSync(path.join(site, file), "utf8");

/** Starts the worker that the first page names, and returns a function that sends a message and returns the answer. */
function startWorker() {
  const script = JSON.parse(read("index.html").match(/<script id="__config"[^>]*>(.*?)<\/script>/s)[1]).search;
  const run = file => vm.runInContext(read(file), worker, file);
  let listener, answer;
  const worker = vm.createContext({
    addEventListener: (_, added) => listener = added,
    postMessage: message => answer = message,
    importScripts: (...names) => names.forEach(name => run(path.join(path.dirname(script), name))),
  });
  run(script);
  return (type, data) => {
    answer = undefined;
    listener({data: {type, data}});
    return answer.data;
  };
}

function fail(problem) {
  console.error(`The site's search is broken: ${problem}`);
  process.exitCode = 1;
}

try {
  const send = startWorker();
  send(SETUP, JSON.parse(read("search/search_index.json")));
  for (const [query, expected] of Object.entries(EXPECTED)) {
    const {items} = send(QUERY, query);
    const found = items.slice(0, 3).map(([section]) => section.location);
    if (!found.some(location => location.startsWith(expected))) {
      fail(`"${query}" must find ${expected}, but its first results are [${found.join(", ")}]`);
    }
    const unescaped = items.flat().flatMap(({title, text}) => [title, text])
      .find(html => /<(?!\/?(p|mark)>)|&(?!lt;|amp;)/.test(html));
    if (unescaped) {
      fail(`"${query}" gives HTML that is not escaped: ${unescaped}`);
    }
  }
} catch (error) {
  fail(error.stack);
}
