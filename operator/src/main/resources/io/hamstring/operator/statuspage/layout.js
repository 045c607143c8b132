const TOPIC_WIDTH = { min: 68, max: 140 };
const STAGE_WIDTH = { min: 116, max: 210 };
const GAP_WIDTH = 20;
const NODE_HEIGHT = 104;
const LANE_HEIGHT = 16;
const SWEEPS = 4;

/**
 * Places stages and topics in columns. An edge changes its height only in the gap between two
 * columns, and has a lane in each column that it crosses, so it never meets a label.
 * `widthOf` returns the width that a stage requires for its name.
 */
export function layOut(stages, availableWidth, widthOf) {
  const { nodes, edges } = graphOf(stages);
  const columns = columnsOf(nodes, edges);
  const segments = withLanes(edges, columns);
  for (const segment of segments) {
    segment.from.outgoing = [...segment.from.outgoing ?? [], segment.to];
    segment.to.incoming = [...segment.to.incoming ?? [], segment.from];
  }
  untangle(columns, segments);
  const height = placeVertically(columns);
  const width = placeHorizontally(columns, segments, availableWidth, widthOf);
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
    if (reachableFrom(to, edges).has(from)) to = topicNode(topic, 'again');
    to.isDeadLetter ||= isDeadLetter;
    edges.push({ from, to, isDeadLetter });
  };
  for (const stage of stages) stage.outputs.forEach((topic) => write(stageNode(stage), topic, false));
  for (const stage of stages) if (stage.deadLetterTopic) write(stageNode(stage), stage.deadLetterTopic, true);
  return { nodes: [...nodes.values()], edges };
}

function reachableFrom(start, edges) {
  const found = new Set([start]);
  for (const node of found) edges.filter((edge) => edge.from === node).forEach((edge) => found.add(edge.to));
  return found;
}

/**
 * Topics are in even columns and stages in odd ones, each behind everything that it reads. A topic
 * that no stage writes is directly in front of its first reader.
 */
function columnsOf(nodes, edges) {
  while (edges.some(({ from, to }) => to.column <= from.column)) {
    for (const { from, to } of edges) to.column = Math.max(to.column, from.column + 1);
  }
  for (const node of nodes.filter((one) => !edges.some(({ to }) => to === one))) {
    node.column = Math.min(...edges.filter(({ from }) => from === node).map(({ to }) => to.column)) - 1;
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

const mean = (numbers) => sum(numbers) / numbers.length;

/** Orders the columns so that few edges cross: by the rows of their neighbours, then node by node. */
function untangle(columns, segments) {
  const number = (column) => column.forEach((node, row) => { node.row = row; });
  const crossings = (some) => sum(some.map((a) => segments.filter((b) =>
    a.from.column === b.from.column && (a.from.row - b.from.row) * (a.to.row - b.to.row) < 0).length));
  const follow = (column, side) => {
    const rank = (node) => {
      // A neighbour at the end of a chain can move anywhere, so the others decide.
      const fixed = node[side]?.filter((other) => other[side]);
      return mean((fixed?.length ? fixed : node[side] ?? [node]).map((other) => other.row));
    };
    const ranks = new Map(column.map((node) => [node, rank(node)]));
    number(column.sort((a, b) => ranks.get(a) - ranks.get(b)));
  };
  const moveToBestRow = (node) => {
    const column = columns[node.column];
    const own = segments.filter(({ from, to }) => from === node || to === node);
    const moveTo = (row) => {
      column.splice(row, 0, ...column.splice(node.row, 1));
      number(column);
    };
    let best = { row: node.row, count: crossings(own) };
    for (let row = 0; row < column.length && best.count > 0; row++) {
      moveTo(row);
      const count = crossings(own);
      if (count < best.count) best = { row, count };
    }
    moveTo(best.row);
  };
  columns.forEach(number);
  let best = { count: Infinity };
  for (let sweep = 0; sweep < 2 * SWEEPS && best.count > 0; sweep++) {
    if (sweep % 2) columns.toReversed().forEach((column) => follow(column, 'outgoing'));
    else columns.forEach((column) => follow(column, 'incoming'));
    columns.flat().forEach(moveToBestRow);
    const count = crossings(segments);
    if (count < best.count) best = { count, columns: columns.map((column) => [...column]) };
  }
  columns.splice(0, columns.length, ...best.columns);
}

/** Moves each node to the height of its neighbours, so that a topic is beside its stages. */
function placeVertically(columns) {
  const align = (column, side, otherSide) => stack(column, (node) =>
    mean((node[side] ?? node[otherSide] ?? [node]).map((other) => other.y)));
  columns.forEach((column) => stack(column, () => 0));
  for (let sweep = 0; sweep < SWEEPS; sweep++) {
    columns.toReversed().forEach((column) => align(column, 'outgoing', 'incoming'));
    columns.forEach((column) => align(column, 'incoming', 'outgoing'));
  }
  align(columns[0], 'outgoing');
  const nodes = columns.flat();
  const top = Math.min(...nodes.map((node) => node.y - node.height / 2));
  nodes.forEach((node) => { node.y = Math.round(node.y - top); });
  return Math.max(...nodes.map((node) => node.y + node.height / 2));
}

/** Keeps the order of a column. Nodes that would overlap at their wanted heights move as one block. */
function stack(column, wanted) {
  const blocks = [];
  let above = 0;
  for (const node of column) {
    const block = [{ node, offset: above + node.height / 2, shift: wanted(node) - above - node.height / 2 }];
    above += node.height;
    while (blocks.length && shiftOf(blocks.at(-1)) > shiftOf(block)) block.unshift(...blocks.pop());
    blocks.push(block);
  }
  for (const block of blocks) block.forEach(({ node, offset }) => { node.y = offset + shiftOf(block); });
}

const shiftOf = (block) => mean(block.map(({ shift }) => shift));

function placeHorizontally(columns, segments, availableWidth, widthOf) {
  const gaps = columns.map((_, index) =>
    (segments.some(({ from, to }) => from.column === index && from.y !== to.y) ? GAP_WIDTH : 0));
  const ranges = columns.map((column, index) => {
    const { min, max } = index % 2 ? STAGE_WIDTH : TOPIC_WIDTH;
    const names = column.filter((node) => node.stage).map((node) => widthOf(node.stage));
    return { min: Math.max(min, ...names), max: Math.max(max, ...names) };
  });
  const spare = availableWidth - sum(gaps) - sum(ranges.map(({ min }) => min));
  const growth = Math.max(0, Math.min(1, spare / sum(ranges.map(({ min, max }) => max - min))));
  let x = 0;
  columns.forEach((column, index) => {
    const width = Math.floor(ranges[index].min + growth * (ranges[index].max - ranges[index].min));
    column.forEach((node) => Object.assign(node, { x, width }));
    x += width + gaps[index];
  });
  return x;
}
