// SPDX-License-Identifier: Apache-2.0
// Holds the state of the page, and connects the tool, the user and the panels.
import {render} from './dom.js';
import {events, findings} from './findings.js';
import {judge, REFUSED} from './freshness.js';
import {groups, neighbour} from './groups.js';
import {age, facts, headline} from './header.js';
import {lockFindings, locks} from './locks.js';
import {poll} from './poll.js';
import {servers} from './servers.js';
import {timeline} from './timeline.js';

const $ = selector => document.querySelector(selector);

/** What the user wants to see, and the request that the state on the screen answers. */
const wanted = {group: '', range: 'recent'};
let shown = {};

let state = null;
let ageOfState = () => 0;
let hasFailed = false;
let ofLocks = [];

/** The start of the tool on this machine's clock. All times in the state count from it. */
let origin = 0;

function drawHeader() {
  const verdict = judge(state, ageOfState(), hasFailed);
  document.body.classList.toggle('stale', verdict.isStale);
  render($('#age'), age(verdict));
  render($('#headline'), headline(verdict, state?.cluster));
  if (state) {
    render($('#facts'), facts(state, verdict));
    render($('#findings'), findings(state, verdict, ofLocks));
  }
}

function drawPanels() {
  document.title = `${state.cluster} · Quorate`;
  $('main').hidden = false;
  $('#groups-card').hidden = state.groupCount < 2;
  $('#scope').hidden = state.groupCount < 2;
  const focused = document.activeElement.closest('.cell')?.dataset.group;
  render($('#groups'), groups(state));
  if (focused) $(`.cell[data-group="${focused}"]`)?.focus({preventScroll: true});
  render($('#servers'), servers(state, shown.group));
  render($('#timeline'), timeline(state, origin));
  render($('#events'), events(state, origin));
}

function nextQuery() {
  const isCurrent = !hasFailed && shown.group === wanted.group && shown.range === wanted.range;
  return {...wanted, known: isCurrent ? state.time : ''};
}

function onState(answer, elapsed, query) {
  hasFailed = answer === REFUSED ? REFUSED : !answer;
  if (answer?.state) {
    state = answer.state;
    shown = query;
    ageOfState = () => answer.now - state.time + elapsed();
    const start = Date.now() - answer.now;
    if (Math.abs(start - origin) > 2000) origin = start;
    drawPanels();
  }
  drawHeader();
}

function onLocks(list) {
  ofLocks = $('#locks-card').open ? lockFindings(list) : [];
  render($('#locks'), locks(list));
}

function choose(group) {
  wanted.group = $('#choice').value = group;
}

$('#choice').addEventListener('input', event => wanted.group = event.target.value.trim().replace(/^0+(?=\d)/, ''));
$('main').addEventListener('click', event => {
  const group = event.target.closest('[data-group]')?.dataset.group;
  if (group) {
    choose(group);
    $('#servers').scrollIntoView({block: 'nearest'});
  }
});
$('#groups').addEventListener('keydown', event => {
  const cell = neighbour(event.target, event.key);
  if (cell) {
    event.preventDefault();
    cell.focus();
    choose(cell.dataset.group);
  }
});
$('#range').addEventListener('click', event => {
  wanted.range = event.target.value ?? wanted.range;
  for (const button of $('#range').children) button.setAttribute('aria-pressed', button.value === wanted.range);
});
$('#locks-card').addEventListener('toggle', event => {
  history.replaceState(null, '', event.target.open ? '#locks-card' : location.pathname);
  onLocks({note: 'Asking the servers…'});
});
$('#locks-card').open = location.hash === '#locks-card';
document.addEventListener('visibilitychange', drawHeader);

setInterval(drawHeader, 500);
poll('state', 250, nextQuery, onState);
poll('locks', 500,
  () => $('#locks-card').open && !document.hidden ? {group: wanted.group} : null,
  answer => onLocks(answer ?? {note: 'The locks are unknown, because quorate ui does not answer.'}));
