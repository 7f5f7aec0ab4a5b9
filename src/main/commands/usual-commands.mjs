// @ts-check
// bin/ needs this before anything is installed, so it is plain JavaScript.

/** What `--help` shows, in groups. `--help --semua` shows every command. */
export const USUAL_COMMANDS = {
  coba: ['mulai', 'latihan'],
  jalan: ['pasang', 'server', 'status', 'perbarui'],
  cadangan: ['cadangkan', 'pulihkan'],
  isi: ['impor register', 'petugas undang'],
}

/** @param {readonly string[]} argv */
export function wantsAllCommands(argv) {
  return argv.includes('--semua') || argv.includes('--all')
}
