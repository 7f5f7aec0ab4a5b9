import { constants } from 'node:os'

const CODE = /^[\w.:-]{1,80}$/
const FRAME = /^\s+at .+:\d+:\d+\)?$/
const FRAMES_KEPT = 8
const FULL_CODES = ['ENOSPC', 'EDQUOT', 'EFBIG', '53100']
/** PostgreSQL has no code for a quota or a limit on file size, and Citus drops a worker's code at a commit. */
const INTERNAL = 'XX000'
const FULL_TEXTS = ['No space left on device', 'quota exceeded', 'File too large', 'Check free disk space']

/** The parts of an error that may be logged: its type, its codes and where it was thrown. */
export interface ErrorDescription {
  galat: string
  /** SQLSTATE, errno or a problem's code; '' when there is none. */
  kode: string
  /** Name of the database constraint that was violated; '' when none was. */
  kendala: string
  tempat: string
  petunjuk?: 'disk_penuh'
  /** The function of PostgreSQL that gave up, when its code says nothing. */
  rutin?: string
  sebab?: ErrorDescription
}

/**
 * Never includes the message or any other property: PostgreSQL, parsers and libraries quote personal data in them.
 */
export function describeError(error: unknown): ErrorDescription {
  if (!(error instanceof Error)) return { galat: 'bukan_error', kode: '', kendala: '', tempat: '' }
  const frames = (error.stack ?? '').split('\n').filter((line) => FRAME.test(line))
  const described: ErrorDescription = {
    galat: readCode(error, 'name'),
    kode: readCode(error, 'code'),
    kendala: readCode(error, 'constraint'),
    tempat: frames
      .slice(0, FRAMES_KEPT)
      .map((line) => line.trim())
      .join(' | '),
  }
  if (isDiskFull(error)) described.petunjuk = 'disk_penuh'
  if (described.kode === INTERNAL) described.rutin = readCode(error, 'routine')
  return error.cause instanceof Error ? { ...described, sebab: describeError(error.cause) } : described
}

/** Whether this program or its database could not write for lack of room. */
export function isDiskFull(error: unknown): boolean {
  const { code, message, hint } = Object(error)
  if (code === INTERNAL) return FULL_TEXTS.some((text) => `${message} ${hint}`.includes(text))
  return FULL_CODES.includes(systemCodeOf(error))
}

/** An error's code, or ''. Node has no name for a full quota, and gives only its number. */
export function systemCodeOf(error: unknown): string {
  const { code = '', errno } = Object(error)
  return errno === -constants.errno.EDQUOT ? 'EDQUOT' : String(code)
}

function readCode(error: Error, key: string): string {
  const value: unknown = Reflect.get(error, key)
  return typeof value === 'string' && CODE.test(value) ? value : ''
}
