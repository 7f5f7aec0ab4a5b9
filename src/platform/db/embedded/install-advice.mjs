// Plain JavaScript, because bin/setup.mjs needs it before Node 26 is there.
import { existsSync, readFileSync } from 'node:fs'

const IS_ROOT = process.getuid?.() === 0
const SUDO = IS_ROOT ? '' : 'sudo '

/** Neither Debian nor Ubuntu has Node 26 among its own packages. */
const NODESOURCE = `curl -fsSL https://deb.nodesource.com/setup_26.x | ${SUDO}bash -`

/** It needs no root. With micromamba, the next start installs Node and PostgreSQL. */
const MICROMAMBA = 'curl -fsSL https://micro.mamba.pm/install.sh | sh'

/**
 * The one command that installs what is missing. `system`: an ID of /etc/os-release, `darwin` or `win32`. Only `isAdmin` is
 * told a command that needs root.
 *
 * @param {{ node: boolean, postgres: boolean }} missing
 * @param {{ system?: string, isAdmin?: boolean }} [reader]
 * @returns {string}
 */
export function adviseInstall(missing, { system = readSystem(), isAdmin = IS_ROOT } = {}) {
  const list = (node, postgres) => [missing.node && node, missing.postgres && postgres].filter(Boolean)
  if (system === 'win32') return 'wsl --install'
  if (system === 'darwin') return `brew install ${list('node', 'postgresql@18').join(' ')}`
  if (!isAdmin) return MICROMAMBA
  if (/debian|ubuntu/.test(system))
    return `${missing.node ? NODESOURCE : `${SUDO}apt update`} && ${SUDO}apt install ${list('nodejs', 'postgresql').join(' ')}`
  if (system.includes('fedora') && !system.includes('rhel'))
    return `${SUDO}dnf install ${list('nodejs', 'postgresql-server').join(' ')}`
  return MICROMAMBA
}

function readSystem() {
  if (!existsSync('/etc/os-release')) return process.platform
  return (readFileSync('/etc/os-release', 'utf8').match(/^ID(_LIKE)?=.*/gm) ?? []).join(' ')
}
