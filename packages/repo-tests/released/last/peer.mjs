/**
 * A process that runs the functions that `check-processes.mjs` sends it. Its argument is the URL of the released bundle; without one, it uses the
 * checkout. Each function gets an object with `open`, in which it can keep what later functions need.
 */
const [bundle] = process.argv.slice(2);
const context = { open: (await import(bundle ?? '@htkv/open')).open };

process.on('message', async ({ id, source, values }) => {
  try {
    process.send({ id, result: await new Function(`return ${source}`)()(context, ...values) });
  } catch (error) {
    process.send({ id, failure: { message: error.stack, code: error.code } });
  }
});
process.on('disconnect', () => process.exit());
process.send({ id: 0 });
