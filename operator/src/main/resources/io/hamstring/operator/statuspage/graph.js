import { h } from './dom.js';
import { layOut } from './layout.js';
import { number, words } from './text.js';

const TOPIC_RADIUS = 13;
const CARD_MARGIN = 2;
/** The margin, border and padding on both sides of a card's name. */
const CARD_INSET = 24;
/** Below this width, scrolling would hide most of a graph. */
const NARROW_WIDTH = 600;

const ruler = document.createElement('canvas').getContext('2d');
ruler.font = `bold 12px ${getComputedStyle(document.body).fontFamily}`;
const cardWidth = (stage) => Math.ceil(ruler.measureText(stage.name).width) + CARD_INSET;

let latest = {};

/** The layout of a large graph takes about a second, so it is reused until the graph changes. */
function layoutOf(stages, availableWidth) {
  const graph = stages.map(({ name, inputs, outputs, deadLetterTopic }) => ({ name, inputs, outputs, deadLetterTopic }));
  const key = JSON.stringify([graph, availableWidth]);
  if (key !== latest.key) latest = { key, layout: layOut(graph, availableWidth, cardWidth) };
  return latest.layout;
}

/**
 * The stages of a pipeline from left to right, with the topics between them. If that does not fit
 * a narrow window, the stages are listed without their topics.
 */
export function flowGraph({ namespace, name, stages, problems }, selected, histories, availableWidth) {
  const { nodes, segments, ...size } = layoutOf(stages, availableWidth);
  const card = (stage) =>
    stageCard(stage, `#/${namespace}/${name}/${stage.name}`, problems, stage === selected, histories);
  if (availableWidth < NARROW_WIDTH && size.width > availableWidth) {
    return h('div', { class: 'cards' }, stages.map(card));
  }
  return h('div', { class: 'flow' }, h('svg', { ...size, role: 'group' },
    segments.map(edge),
    nodes.map(({ key, stage, x, y, width, height, ...node }) =>
      h('foreignObject', { key, x, y: y - height / 2, width, height },
        stage ? card(stages.find((one) => one.name === stage.name)) : topicNode(node, stages)))));
}

function edge({ from, to, isDeadLetter }) {
  const inset = (node) => (node.stage ? CARD_MARGIN : node.width / 2 - (node.topic ? TOPIC_RADIUS : 0));
  const gap = from.x + from.width;
  const middle = (gap + to.x) / 2;
  return h('path', {
    class: `edge ${isDeadLetter ? 'dead-letters' : ''}`,
    d: `M${gap - inset(from)} ${from.y}H${gap}C${middle} ${from.y} ${middle} ${to.y} ${to.x} ${to.y}h${inset(to)}`,
  });
}

/** The operator's names for topics between stages differ only at their end. */
const shortName = (topic) => topic.replace(/^.+-[a-z_]+_to_[a-z_]+-(?=.)/, '');

function topicNode({ topic, isDeadLetter }, stages) {
  const readers = stages.filter((stage) => stage.inputs.includes(topic));
  const isMissing = stages.some((stage) => stage.missingTopics.includes(topic));
  const lagOf = (stage) =>
    stage.partitions.reduce((sum, one) => sum + (one.topic === topic && one.lag ? one.lag : 0), 0);
  const waiting = Math.max(0, ...readers.map(lagOf));
  const kind = isDeadLetter ? 'Dead-letter topic' : 'Topic';
  const label = `${kind} ${topic}${isMissing ? ' is missing' : waiting > 0 ? `, unprocessed records: ${number(waiting)}` : ''}`;
  return h('div', { class: `topic ${isMissing ? 'bad' : ''}`, title: label, role: 'img', 'aria-label': label },
    h('span', { class: 'name' }, shortName(topic).split(/(?<=[_.-])/).map((part) => [part, h('wbr')])),
    h('i', null, isMissing ? '!' : '≡'),
    h('span', null, isMissing ? 'missing' : waiting > 0 ? number(waiting) : isDeadLetter && 'dead letters'));
}

function stageCard(stage, href, problems, isSelected, histories) {
  const problem = problems.find((one) => one.stage === stage.name);
  const rate = stage.isStale ? null : histories.get(stage.name).rate();
  const speed = h('span', { class: 'soft' }, rate == null ? 'Unknown' : `${number(rate)}/s`);
  return h('a', {
    class: `card ${problem ? (problem.stopsStage ? 'bad' : 'warn') : ''}`,
    href,
    'aria-current': isSelected && 'true',
  },
  h('b', { title: `${stage.name} (${stage.type})` }, stage.name),
  h('span', { class: 'figures' }, h('span', { class: 'dots' }, stage.workers.slice(0, 10).map((worker) => h('i', {
    key: worker.pod, class: worker.state.toLowerCase(), title: `${worker.pod}: ${words(worker.state)}`,
  })), stage.workers.length > 10 && `+${stage.workers.length - 10}`,
  h('span', { class: 'hidden' }, stage.isStale ? 'state unknown' : `${stage.ready} of ${stage.wanted} workers ready`)),
  problem && rate != null && speed),
  problem ? h('span', { class: 'reason' }, words(problem.type)) : speed);
}
