import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { asTypedHere, quotePath } from '../settings/own-command.mjs'
import { chooseRemembered } from '../settings/remembered-register.mjs'

/** Docker and Podman put one of these into each container, also into those that have nothing to do with deploy/. */
const CONTAINER_SIGNS = ['/.dockerenv', '/run/.containerenv']
/** SETARA_DATA in deploy/Containerfile. */
const CONTAINER_HOME = '/data'

/**
 * A command of the program as the operator has to type it: with the folder of the register if it is not the usual one,
 * with `sudo` if this command needed it, and from outside the container (docs/operasi/kontainer.md).
 */
export function writeCommand(command: string, home: string): string {
  if (home === CONTAINER_HOME && CONTAINER_SIGNS.some((path) => existsSync(path)))
    return command.startsWith('server')
      ? 'docker compose up -d'
      : `docker compose exec situs node bin/setara.mjs ${command}`
  // systemd sets STATE_DIRECTORY for the service, whose register belongs to a user of its own
  const sudo =
    process.env['SUDO_USER'] !== undefined || process.env['STATE_DIRECTORY'] === home ? 'sudo ' : ''
  const usual = chooseRemembered([command], { ...process.env, SETARA_DATA: '' }) ?? resolve('.setara')
  const place = home === usual ? '' : `SETARA_DATA=${quotePath(home)} `
  return asTypedHere(`${sudo}${place}npm run setara -- ${command}`)
}
