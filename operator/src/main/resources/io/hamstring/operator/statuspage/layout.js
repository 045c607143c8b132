const TOPIC_WIDTH = 48;
const NAMED_TOPIC_WIDTH = 92;
const GAP_WIDTH = 20;
const NODE_HEIGHT = 104;
const LANE_HEIGHT = 16;

/**
 * Places stages and topics in columns. An edge changes its height only in the gap between two
 * columns, and has a lane in each column that it crosses, so it never meets a label.
 */
export function layOut(stages, availableWidth) {
  const { nodes, edges } = graphOf(stages);
  const columns = columnsOf(nodes, edges);
  const segments = withLanes(edges, columns);
  const height = placeVertically(columns, segments);
  const width = placeHorizontally(columns, segments, availableWidth);
  return { nodes, segments, width, height };
}

function graphOf(stages) {
  const nodes = new Map();
  const edges = [];
  const add = (key, fields) => nodes.get(key) ?? nodes.set(key, { key, height: NODE_HEIGHT, ...fields }).get(key);
  const topicNode = (topic, kind = 'topic') => add(`${kind} ${topic}`, { topic, column: 0 });
  const stageNode = (stage) => add(`stage ${stage.name}`, { stage, column: 1 });
  for (const stage of stages) {
    const to = stageNode(stage);
    stage.inputs.forEach((topic) => edges.push({ from: topicNode(topic), to }));
  }
  const write = (from, topic, isDeadLetter) => {
    let to = topicNode(topic);
    // A topic that closes a loop appears a second time, behind its writer.
    if (reachableFrom(to, edges).has(from)) {
      to.isNamed = true;
      to = topicNode(topic, 'again');
    }
    to.isDeadLetter ||= isDeadLetter;
    edges.push({ from, to, isDeadLetter });
  };
  for (const stage of stages) stage.outputs.forEach((topic) => write(stageNode(stage), topic, false));
  for (const stage of stages) if (stage.deadLetterTopic) write(stageNode(stage), stage.deadLetterTopic, true);
  for (const node of nodes.values()) {
    const isInner = edges.some((edge) => edge.from === node) && edges.some((edge) => edge.to === node);
    node.isNamed ||= node.isDeadLetter || !isInner;
  }
  return { nodes: [...nodes.values()], edges };
}

function reachableFrom(start, edges) {
  const found = new Set([start]);
  for (const node of found) edges.filter((edge) => edge.from === node).forEach((edge) => found.add(edge.to));
  return found;
}

/** Topics are in even columns and stages in odd ones, each behind everything that it reads. */
function columnsOf(nodes, edges) {
  while (edges.some(({ from, to }) => to.column <= from.column)) {
    for (const { from, to } of edges) to.column = Math.max(to.column, from.column + 1);
  }
  const length = Math.max(...nodes.map((node) => node.column)) + 1;
  return Array.from({ length }, (_, column) => nodes.filter((node) => node.column === column));
}

/** Splits the edges at each column. Edges with the same end share their lanes. */
function withLanes(edges, columns) {
  const segments = [];
  for (const { from, to, isDeadLetter } of edges) {
    let last = from;
    for (let column = from.column + 1; column <= to.column; column++) {
      const shared = columns[column].find((lane) => lane.leadsTo === to && lane.isDeadLetter === isDeadLetter);
      const next = column === to.column ? to : shared ?? { leadsTo: to, isDeadLetter, column, height: LANE_HEIGHT };
      segments.push({ from: last, to: next, isDeadLetter });
      if (shared) break;
      if (next !== to) columns[column].push(next);
      last = next;
    }
  }
  return segments;
}

const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);

/** Each column follows the order of the one before it, with dead letters at the bottom. */
function placeVertically(columns, segments) {
  const heightOf = (column) => sum(column.map((node) => node.height));
  const height = Math.max(...columns.map(heightOf));
  const rank = (node) => {
    const sources = segments.filter(({ to }) => to === node).map(({ from }) => from.y);
    return (node.isDeadLetter ? height : 0) + sum(sources) / Math.max(1, sources.length);
  };
  for (const column of columns) {
    let top = (height - heightOf(column)) / 2;
    for (const node of column.sort((a, b) => rank(a) - rank(b))) {
      node.y = top + node.height / 2;
      top += node.height;
    }
  }
  return height;
}

function placeHorizontally(columns, segments, availableWidth) {
  const gaps = columns.map((_, index) =>
    (segments.some(({ from, to }) => from.column === index && from.y !== to.y) ? GAP_WIDTH : 0));
  const topicWidth = (column) => (column.some((node) => node.isNamed) ? NAMED_TOPIC_WIDTH : TOPIC_WIDTH);
  const forStages = availableWidth - sum(gaps) - sum(columns.filter((_, index) => index % 2 === 0).map(topicWidth));
  const stageWidth = Math.max(120, Math.min(210, forStages / Math.floor(columns.length / 2)));
  let x = 0;
  columns.forEach((column, index) => {
    const width = index % 2 ? stageWidth : topicWidth(column);
    column.forEach((node) => Object.assign(node, { x, width }));
    x += width + gaps[index];
  });
  return x;
}
