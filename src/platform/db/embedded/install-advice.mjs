// Plain JavaScript, because bin/setup.mjs needs it before Node 24 is there.
import { existsSync, readFileSync } from 'node:fs'

/** Neither Debian nor Ubuntu has Node 24 among its own packages. */
const NODESOURCE = 'curl -fsSL https://deb.nodesource.com/setup_24.x | sudo bash -'

/**
 * The one command that installs what is missing on a system: an ID of /etc/os-release, `darwin` or `win32`.
 *
 * @param {{ node: boolean, postgres: boolean }} missing
 * @param {string} [system]
 * @returns {string}
 */
export function adviseInstall(missing, system = readSystem()) {
  const list = (node, postgres) => [missing.node && node, missing.postgres && postgres].filter(Boolean)
  if (/debian|ubuntu/.test(system))
    return `${missing.node ? NODESOURCE : 'sudo apt update'} && sudo apt install ${list('nodejs', 'postgresql').join(' ')}`
  if (system === 'darwin') return `brew install ${list('node', 'postgresql@18').join(' ')}`
  if (system === 'win32')
    return `winget install ${list('OpenJS.NodeJS.LTS', 'PostgreSQL.PostgreSQL.18').join(' ')}`
  if (system.includes('fedora') && !system.includes('rhel'))
    return `sudo dnf install ${list('nodejs', 'postgresql-server').join(' ')}`
  // With micromamba, the next start installs both.
  return 'curl -fsSL https://micro.mamba.pm/install.sh | sh'
}

function readSystem() {
  if (!existsSync('/etc/os-release')) return process.platform
  return (readFileSync('/etc/os-release', 'utf8').match(/^ID(_LIKE)?=.*/gm) ?? []).join(' ')
}
