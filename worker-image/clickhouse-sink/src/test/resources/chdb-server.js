// Serves chDB, the embedded ClickHouse, on a loopback port as a server would, and prints the port.
// Parameters of a request other than "query" are its settings. Ends when its input closes.
const http = require("node:http");
const { Session } = require("chdb");

const session = new Session(process.argv[2]);

function run(parameters, body) {
  const statement = parameters.get("query");
  parameters.delete("query");
  const settings = [...parameters].map(([name, value]) => `${name} = ${value}`).join(", ");
  const insert = settings ? statement.replace(" FORMAT ", ` SETTINGS ${settings} FORMAT `) : statement;
  return session.query(insert ? `${insert}\n${body}` : body, "TabSeparated");
}

const server = http.createServer(async (request, response) => {
  const body = Buffer.concat(await request.toArray()).toString();
  try {
    response.end(run(new URL(request.url, "http://localhost").searchParams, body));
  } catch (failure) {
    response.writeHead(500).end(failure.message);
  }
});
server.listen(0, "127.0.0.1", () => console.log(server.address().port));
process.stdin.on("end", () => process.exit()).resume();
