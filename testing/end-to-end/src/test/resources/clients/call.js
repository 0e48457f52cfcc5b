// Calls the generated typescript-fetch client. See GeneratedClient for the protocol.
const readline = require('node:readline');
const client = require('./compiled');

const configuration = new client.Configuration({
  basePath: process.env.HOLDFAST_SERVER,
  accessToken: process.env.HOLDFAST_TOKEN,
});

async function call({operation, parameters, body, requestModel, responseModel}) {
  const method = `${operation}Raw`;
  const Api = Object.values(client).find(exported => exported.prototype?.[method]);
  if (body) {
    parameters[requestModel[0].toLowerCase() + requestModel.slice(1)] = client[`${requestModel}FromJSON`](body);
  }
  const response = await new Api(configuration)[method](parameters, {signal: AbortSignal.timeout(20_000)});
  const value = await response.value();
  return {
    etag: response.raw.headers.get('ETag') ?? '',
    body: value instanceof Blob ? await value.text() : responseModel ? client[`${responseModel}ToJSON`](value) : value,
  };
}

async function main() {
  for await (const line of readline.createInterface({input: process.stdin})) {
    const result = await call(JSON.parse(line))
        .catch(async error => ({error: `${error.stack} ${await error.response?.text()}`}));
    console.log(JSON.stringify(result));
  }
}

main();
