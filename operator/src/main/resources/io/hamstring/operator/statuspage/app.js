import { empty, h, render } from './dom.js';
import { StageHistory } from './history.js';
import { listPage, mostInteresting, pipelinePage } from './views.js';
import { ALL_UNKNOWN, duration, healthOf } from './text.js';

const POLL_MILLIS = 1000;
/** A hidden page only keeps its title current. */
const HIDDEN_POLL_MILLIS = 10_000;
const TIMEOUT_MILLIS = 10_000;
/** Of the main element. */
const PADDING = 24;
const KUBERNETES_NAME = /^[a-z0-9][a-z0-9.-]*$/;

const [header, main, news] = ['header', 'main', '#news'].map((q) => document.querySelector(q));

const state = {
  route: [],
  isLoaded: false,
  isActive: true,
  pipelines: new Map(),
  histories: new Map(),
  filter: '',
  /** The stage whose details are shown while the route names none. */
  defaultStage: undefined,
  requestedAt: 0,
  /** Operator's clock minus browser's clock. */
  clockOffset: 0,
  /** The operator's time of the latest update. */
  updatedAt: 0,
  lostSince: null,
};

/** The route is [], [namespace, pipeline] or [namespace, pipeline, stage]. A malformed one is []. */
function readRoute() {
  const names = location.hash.split('/').slice(1).filter(Boolean);
  const route = names.length > 1 && names.slice(0, 2).every((name) => KUBERNETES_NAME.test(name)) ? names : [];
  const isOtherPipeline = route.slice(0, 2).join('/') !== state.route.slice(0, 2).join('/');
  state.route = route;
  if (isOtherPipeline) {
    Object.assign(state, { isLoaded: false, pipelines: new Map(), histories: new Map(), defaultStage: undefined });
    scrollTo(0, 0);
  }
  draw();
  load();
}

/** Asks for all pipelines, or for the open one. */
async function load() {
  const { route } = state;
  const path = ['pipelines', ...route.slice(0, 2)].join('/');
  state.requestedAt = performance.now();
  try {
    const answer = await fetch(path, { signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
    const update = await answer.json();
    if (route === state.route) receive(update);
  } catch {
    markStale();
  }
  draw();
}

function markStale() {
  state.lostSince ??= Date.now();
  state.pipelines = new Map([...state.pipelines].map(([key, pipeline]) => [key, asStale(pipeline)]));
}

/** A pipeline without the figures and states that only a current update can tell. */
function asStale(pipeline) {
  const stages = pipeline.stages.map((stage) => ({
    ...stage,
    isStale: true,
    lag: null,
    eventTime: stage.eventTime && {},
    workers: stage.workers.map((worker) => ({ ...worker, state: 'UNKNOWN' })),
    partitions: stage.partitions.map((partition) => ({ ...partition, lag: null })),
  }));
  return { ...pipeline, health: 'UNKNOWN', lag: null, readyWorkers: '?', progress: null, stages };
}

function receive(update) {
  // An operator that is stopping or starting again answers, but knows no pipelines.
  if (!update.active && state.isActive && state.isLoaded) {
    markStale();
    return;
  }
  state.pipelines = new Map(update.pipelines.map((one) => [`${one.namespace}/${one.name}`, one]));
  for (const pipeline of update.pipelines) {
    for (const stage of pipeline.stages) {
      if (!state.histories.has(stage.name)) state.histories.set(stage.name, new StageHistory());
      state.histories.get(stage.name).add(stage, pipeline.takeovers, update.at);
    }
    state.defaultStage = mostInteresting(pipeline, state.defaultStage);
  }
  Object.assign(state, {
    isLoaded: true,
    isActive: update.active,
    clockOffset: update.at - Date.now(),
    updatedAt: update.at,
    lostSince: null,
  });
}

async function poll() {
  if (!document.hidden || performance.now() - state.requestedAt >= HIDDEN_POLL_MILLIS) await load();
  setTimeout(poll, POLL_MILLIS);
}

function draw() {
  const now = state.lostSince ? state.updatedAt : Date.now() + state.clockOffset;
  const [namespace, name] = state.route;
  render(header, [
    h('a', { class: 'brand', href: '#' }, h('img', { src: 'icon.svg', alt: '', width: 22 }), 'Pipelines'),
    name && h('span', { class: 'soft' }, `${namespace} / `, h('b', null, name)),
    h('span', { class: state.lostSince ? 'connection lost' : 'connection' },
      state.lostSince ? `No connection for ${duration(Date.now() - state.lostSince)}` : 'Live'),
  ].filter(Boolean));
  render(main, [state.lostSince && state.isLoaded && h('p', { class: 'notice' },
    'This data is stale because the operator is not responding. If you are using ',
    h('code', null, 'kubectl port-forward'), ', restart that command.'), ...content(now)].filter(Boolean));
  announce();
}

function content(now) {
  if (!state.isLoaded) return [empty(state.lostSince ? 'The operator is not responding.' : 'Loading …')];
  if (!state.isActive) {
    return [empty('This operator replica is starting, or is not the leader. Connect to the pod that holds the leader Lease.')];
  }
  const [namespace, name, stage] = state.route;
  if (!name) return listPage([...state.pipelines.values()], state.filter, now, setFilter, state.lostSince);
  const pipeline = state.pipelines.get(`${namespace}/${name}`);
  return pipeline
    ? pipelinePage(pipeline, [stage, state.defaultStage], state.histories, now, main.clientWidth - 2 * PADDING)
    : [empty(`There is no pipeline ${name} in the namespace ${namespace}.`)];
}

function setFilter(text) {
  state.filter = text;
  draw();
}

/** Screen readers read the number of sick pipelines, and the health of an open one, when it changes. */
function announce() {
  const pipelines = [...state.pipelines.values()];
  const sick = pipelines.filter((pipeline) => healthOf(pipeline).needsHelp);
  const isUnknown = state.lostSince || !state.isActive;
  const name = state.route[1];
  const text = isUnknown ? (name ? `${name}: Unknown` : ALL_UNKNOWN)
    : name ? pipelines.map((pipeline) => `${pipeline.name}: ${healthOf(pipeline).text}`).join()
    : `${sick.length} of ${pipelines.length} pipelines need attention`;
  if ((state.isLoaded || isUnknown) && news.textContent !== text) news.textContent = text;
  const prefix = isUnknown ? 'unknown' : sick.length;
  document.title = `${prefix ? `(${prefix}) ` : ''}${name ?? 'Pipelines'}`;
}

// The fragment of the address is the route, so following the link would leave the pipeline.
document.querySelector('.skip').addEventListener('click', (event) => {
  event.preventDefault();
  main.focus();
});
addEventListener('hashchange', readRoute);
addEventListener('resize', draw);
document.addEventListener('visibilitychange', () => document.hidden || load());
readRoute();
setTimeout(poll, POLL_MILLIS);
