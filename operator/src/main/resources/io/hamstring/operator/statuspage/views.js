import { empty, h, tableHead } from './dom.js';
import { stageChart } from './chart.js';
import { flowGraph } from './graph.js';
import { letter, takeoverMillis } from './history.js';
import { ALL_UNKNOWN, byHealth, clock, duration, exactNumber, healthOf, number, whatAndRemedy, words } from './text.js';

const badge = (pipeline) => {
  const { text, tone, icon } = healthOf(pipeline);
  return h('span', { class: `badge ${tone}` }, h('i', { 'aria-hidden': 'true' }, icon), text);
};

/** All pipelines, the sick ones first. */
export function listPage(pipelines, filter, now, onFilter, isStale) {
  const shown = pipelines.filter((one) => searchText(one).includes(filter.trim().toLowerCase())).sort(byHealth);
  const sick = pipelines.filter((one) => healthOf(one).needsHelp).length;
  const total = `${pipelines.length} ${pipelines.length === 1 ? 'pipeline' : 'pipelines'}`;
  const heading = sick ? `${sick} of ${total} ${sick === 1 ? 'needs' : 'need'} attention` : `${total}, no problems`;
  return [
    h('div', { class: 'title', key: 'list' },
      h('h1', null, isStale ? ALL_UNKNOWN : heading),
      h('input', {
        type: 'search', placeholder: 'Filter', 'aria-label': 'Filter pipelines', value: filter,
        oninput: (event) => onFilter(event.target.value),
      })),
    shown.length
      ? h('table', { class: 'pipelines' },
        tableHead('Pipeline', 'Health', 'Main problem', 'Lag', 'Workers'),
        h('tbody', null, shown.map((one) => listRow(one, now))))
      : empty(pipelines.length ? 'No pipeline matches the filter.' : 'There are no pipelines yet.'),
  ];
}

const problemTitle = ({ stage, type }) => `${stage ? `${stage}: ` : ''}${words(type)}`;

/** What a pipeline's row shows, and the names of all its problems. */
const searchText = (one) => [
  one.namespace, one.name, healthOf(one).text,
  one.problems.length ? whatAndRemedy(one.problems[0])[0] : one.progress && words(one.progress.reason),
  ...one.problems.flatMap((problem) => [problemTitle(problem), problem.type]),
].join(' ').toLowerCase();

function listRow(one, now) {
  const [problem] = one.problems;
  return h('tr', { key: `${one.namespace}/${one.name}` },
    h('td', null, h('a', { href: `#/${one.namespace}/${one.name}` }, one.name), h('small', null, one.namespace)),
    h('td', null, badge(one)),
    h('td', null, problem ? [
      h('b', null, problemTitle(problem)),
      ` for ${duration(now - problem.since)}`,
      one.problems.length > 1 && `, and ${one.problems.length - 1} more`,
      h('small', null, whatAndRemedy(problem)[0]),
    ] : one.progress && h('span', { class: 'soft' }, words(one.progress.reason))),
    h('td', { 'data-label': 'Lag' }, number(one.lag)),
    h('td', { 'data-label': 'Workers' }, `${one.readyWorkers}/${one.wantedWorkers}`));
}

/** One pipeline: what is wrong, the graph of its stages, and the first existing stage of `choices` in detail. */
export function pipelinePage(pipeline, choices, histories, now, width) {
  const { stages, problems, progress, takeovers } = pipeline;
  const stage = choices.map((name) => stages.find((one) => one.name === name)).find(Boolean);
  return [
    h('div', { class: 'title' },
      h('h1', null, pipeline.name), badge(pipeline),
      figure('Lag', number(pipeline.lag)),
      figure('Workers', `${pipeline.readyWorkers}/${pipeline.wantedWorkers}`)),
    progress && h('p', { class: 'progress' }, h('b', null, words(progress.reason)), ' ', progress.message),
    problems.length > 0 && h('section', { class: 'problems', 'aria-label': 'Problems' },
      problems.map((problem) => problemCard(problem, pipeline, now))),
    stages.length > 0
      && h('section', { 'aria-label': 'Stages and topics' }, flowGraph(pipeline, stage, histories, width)),
    eventTimeTable(stages.filter((one) => one.eventTime)),
    stage && stageDetails(stage, takeovers, histories.get(stage.name), now, width),
  ].filter(Boolean);
}

/**
 * The name of the stage with the worst problem, else with the latest dead worker, else of the one
 * shown so far. The largest lag decides only at first, because it moves between healthy stages.
 */
export function mostInteresting({ stages, problems, takeovers }, shown) {
  return [problems.find((problem) => problem.stage)?.stage, takeovers.findLast((one) => !one.planned)?.stage, shown]
    .find((name) => stages.some((stage) => stage.name === name))
    ?? stages.reduce((a, b) => ((b.lag ?? 0) > (a?.lag ?? -1) ? b : a), undefined)?.name;
}

const figure = (name, value) => h('dl', { class: 'figure' }, h('dt', null, name), h('dd', null, value));

function problemCard(problem, pipeline, now) {
  const [what, remedy] = whatAndRemedy(problem);
  return h('article', { class: problem.stopsStage ? 'bad' : 'warn' },
    h('h2', null,
      problem.stage && h('a', { href: `#/${pipeline.namespace}/${pipeline.name}/${problem.stage}` }, problem.stage),
      words(problem.type)),
    h('time', null, `for ${duration(now - problem.since)}, since ${clock(problem.since)}`),
    h('p', null, what),
    problem.consequences.length > 0 && h('p', null, `This also causes: ${problem.consequences.map(words).join(', ')}`),
    remedy && h('p', { class: 'remedy' }, remedy));
}

/** The stages of sorted chains. Only a sort counts late records, and the timer columns require a stage with timers. */
function eventTimeTable(stages) {
  const hasTimers = stages.some((stage) => stage.eventTime.timers);
  return stages.length > 0 && h('section', { class: 'event-time', 'aria-label': 'Event time' },
    h('table', null,
      tableHead('Stage', 'Event time behind by', 'Late records in the last 10 min', ...(hasTimers ? ['Pending timers', 'Overdue timers'] : [])),
      h('tbody', null, stages.map(({ name, type, eventTime: { delayMillis, lateRecords, timers } }) => h('tr', { key: name },
        h('td', null, name),
        h('td', null, delayMillis == null ? 'Unknown' : duration(delayMillis)),
        h('td', null, type !== 'sort' ? '' : lateRecords == null ? 'Unknown' : exactNumber(lateRecords)),
        hasTimers && h('td', null, timers ? exactNumber(timers.pending) : ''),
        hasTimers && h('td', null, timers ? exactNumber(timers.overdue) : ''))))));
}

function stageDetails(stage, allTakeovers, history, now, width) {
  const takeovers = allTakeovers.filter((one) => one.stage === stage.name);
  return h('section', { class: 'stage', 'aria-label': `Stage ${stage.name}` },
    h('div', { class: 'title' }, h('h2', null, stage.name),
      h('span', { class: 'soft' }, `reads ${stage.inputs.join(', ')}`)),
    stageChart(stage, takeovers, history, now, width - 42),
    h('ul', { class: 'workers' }, stage.workers.map((worker) => h('li', { key: worker.pod },
      workerLetter(worker.pod, history), worker.pod,
      h('small', { class: worker.state.toLowerCase() }, words(worker.state),
        worker.restarts > 0 && `, ${worker.restarts} ${worker.restarts === 1 ? 'restart' : 'restarts'}`)))),
    events(stage, takeovers, history),
    partitionTable(stage, now));
}

function workerLetter(pod, history) {
  const index = history.indexOf(pod);
  return h('span', { class: `letter w${index % 6}`, title: pod }, letter(index));
}

/** Why a worker is gone, and who took over. After a planned stop, the stage may want no workers. */
function takeoverText(takeover, worker) {
  const count = ({ length }) => `${length} ${length === 1 ? 'partition' : 'partitions'}`;
  const taken = takeover.partitions.filter((moved) => moved.successor);
  const waiting = takeover.partitions.filter((moved) => !moved.successor);
  const successors = [...new Set(taken.map((moved) => moved.successor))];
  return [
    takeover.planned ? ' stopped as planned. ' : ` died: ${takeover.cause}. `,
    successors.map((pod, i) => [i > 0 && ' and ', worker(pod)]),
    taken.length > 0 && ` took over ${waiting.length ? '' : 'its '}${count(taken)}${
      takeover.planned ? '' : ` after ${duration(takeoverMillis(takeover))}`}. `,
    waiting.length > 0 && !takeover.planned && `Waiting for ${count(waiting)} to be reassigned.`,
  ];
}

/** Dead or stopped workers and recoveries, the latest first. */
function events(stage, takeovers, history) {
  // The list of workers explains only the letters of those that still exist.
  const worker = (pod) => [workerLetter(pod, history), stage.workers.every((one) => one.pod !== pod) && ` ${pod}`];
  const entries = [
    ...takeovers.map((one) => [one.at, worker(one.pod), takeoverText(one, worker)]),
    ...stage.recoveries.map((one) => [one.at, worker(one.pod), one.tookMillis == null
      ? ` is recovering from “${words(one.cause)}”.`
      : ` recovered from “${words(one.cause)}” in ${duration(one.tookMillis)}.`]),
  ].sort((a, b) => b[0] - a[0]).slice(0, 8);
  return entries.length > 0 && h('ol', { class: 'events' },
    entries.map(([at, ...text]) => h('li', null, h('time', null, clock(at)), text)));
}

function partitionTable(stage, now) {
  return h('details', null,
    h('summary', null, stage.partitions.length === 1 ? 'The partition as a table' : `All ${stage.partitions.length} partitions as a table`),
    h('table', null,
      tableHead('Partition', 'Lag', 'Worker', 'No commit for', 'Blocked by'),
      h('tbody', null, stage.partitions.map((one) => h('tr', { key: `${one.topic}-${one.number}` },
        h('td', null, `${one.topic}-${one.number}`), h('td', null, exactNumber(one.lag)),
        h('td', null, one.owner ?? 'none'),
        h('td', null, one.stalledSince ? duration(now - one.stalledSince) : ''),
        h('td', null, one.waitsFor ? words(one.waitsFor) : ''))))));
}
