import { startDukcapil } from './dukcapil-server.ts'

// The fake civil registry as a separate process: `node dukcapil-child.ts FILE PORT`. The first line of its output is
// its address. It ends with its parent, which may end while this one starts.
process.once('disconnect', () => process.exit())
if (process.send && !process.connected) process.exit()
const [file = '', port = '0'] = process.argv.slice(2)
const server = await startDukcapil(file, Number(port))
console.log(server.url)
