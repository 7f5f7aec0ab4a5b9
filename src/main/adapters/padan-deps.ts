import { readFileSync } from 'node:fs'
import type { Agent } from 'node:https'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import type { Database } from '../../platform/db/pool.ts'
import { noteSambungan } from '../../platform/db/sambungan.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import {
  createDukcapilClient,
  type DukcapilOptions,
  type FindDukcapil,
} from '../../records/padan/dukcapil-client.ts'
import { openAgent } from '../../records/padan/dukcapil-http.ts'
import type { PadanDeps } from '../../records/padan/match-usulan.ts'
import type { PersonAsked } from '../../records/padan/pemadanan.ts'
import type { PadanValidity } from '../../records/padan/tasks.ts'
import type { Config } from '../settings/config.ts'

const clients = new WeakMap<Config, FindDukcapil>()

/**
 * The dependencies of matching; null without a civil registry. There is one client per process, because its limits
 * and its circuit breaker must apply to all callers.
 */
export function createPadanDeps(setara: {
  db: Database
  keystore: Keystore
  config: Config
}): PadanDeps | null {
  const { db, keystore, config } = setara
  if (config.dukcapil_url === '') return null
  const findDukcapil = clients.get(config) ?? createDukcapilClient(optionsOf(config, db))
  clients.set(config, findDukcapil)
  return { db, keystore, findDukcapil, masa: validityOf(config) }
}

export function validityOf(config: Config): PadanValidity {
  return { padan_hari: config.dukcapil_padan_hari, selisih_hari: config.dukcapil_selisih_hari }
}

/** One call outside the limits, about nobody. Throws when the registry does not answer it. */
export async function tryDukcapil(config: Config): Promise<void> {
  const find = createDukcapilClient({ ...optionsOf(config), tries: 1 })
  const answers = await find([NOBODY])
  if (answers.get(NOBODY.nik)?.keadaan === 'gangguan') throw new DukcapilSilent()
}

class DukcapilSilent extends Error {
  readonly code = 'dukcapil.diam'
}

const NOBODY: PersonAsked = {
  ...{ nik: '0000000000000000', no_kk: null, nama_lengkap: 'UJI SAMBUNGAN', nama_ibu_kandung: null },
  ...{ tanggal_lahir: null, presisi_tanggal: 'hari', jenis_kelamin: null },
}

function optionsOf(config: Config, db?: Database): DukcapilOptions {
  return {
    url: config.dukcapil_url,
    kontrak: config.dukcapil_kontrak,
    ...(config.dukcapil_sertifikat !== '' && { agent: readCertificate(config.dukcapil_sertifikat) }),
    timeoutMs: config.dukcapil_ms,
    batch: config.dukcapil_sekaligus,
    atOnce: config.dukcapil_serentak,
    perSecond: config.dukcapil_per_detik,
    tries: config.dukcapil_coba,
    breaker: {
      onRest: (rest_ms) => {
        const galat = rest_ms === null ? null : 'dukcapil.diam'
        if (db) noteSambungan(db.pools.pekerja, 'dukcapil', galat, rest_ms ?? 0).catch(() => {})
      },
    },
  }
}

function readCertificate(path: string): Agent {
  try {
    return openAgent(readFileSync(path, 'utf8'))
  } catch (error) {
    throw new LaunchProblem(
      'Berkas di SETARA_DUKCAPIL_SERTIFIKAT tidak berisi sertifikat dan kuncinya.',
      'Isi dengan jalur berkas PEM yang memuat keduanya dan bisa dibaca program, atau kosongkan.',
      error,
    )
  }
}
