import { type ActDeps, runAct } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { type Actor, NATIONAL_ROLES } from '../../platform/db/transaction.ts'
import { addDays } from '../../platform/lib/date.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuid7, uuidFrom } from '../../platform/lib/uuid.ts'
import { dateOf, nextPeriode, periodeOf } from '../../core/periode/wib.ts'
import { actorOf, type PeranPetugas } from '../../core/petugas/petugas.ts'
import { createPenugasan, createPetugas } from '../../core/petugas/petugas-store.ts'
import { createToken } from '../../core/petugas/token-store.ts'
import { MonthBroken } from '../simulasi/month/client.ts'
import { OFFICERS, type OfficerName, signIn, type Team } from '../simulasi/month/officers.ts'
import type { Resident } from '../simulasi/month/stage.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import type { Coach } from '../../channels/office/frame/frame.tsx'
import { drawCase } from './draw-case.ts'
import { EXERCISES, type Exercise, READ } from './exercises.ts'
import { lookUpMany } from './look-up-many.ts'
import {
  type Attempt,
  findAttempts,
  findNextMonth,
  insertFirstKuota,
  insertLatihan,
} from './latihan-store.ts'
import { prepareCase } from './prepare-case.ts'

const DASAR = 'SK Latihan 1/2026'
const SISTEM: Actor = {
  ...{ petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '' },
  dasar: DASAR,
}
const TOKEN_DAYS = 366
/** The programme of everybody who practises as the one who answers for a programme. */
const PROGRAM = 'BPNT'

export interface PracticeDeps extends ActDeps {
  wilayah: WilayahList
  kode_kabkota: string
  /** Made-up people; each exercise is about one of them. */
  residents: readonly Resident[]
}

/** A register in which officers practise. Colleagues who do everything before an exercise work in it too. */
export class Practice {
  readonly #deps: PracticeDeps
  #address = ''
  #team: Team | null = null

  constructor(deps: PracticeDeps) {
    this.#deps = deps
  }

  /** Appoints the colleagues, who work through the site at this address. */
  async open(address: string): Promise<{ admin: string; pusdatin: string }> {
    const tokens = new Map<string, string>()
    for (const [name, { nama, peran }] of Object.entries(OFFICERS)) {
      const petugas_id = uuidFrom('latihan', 'rekan', name)
      tokens.set(name, await this.#admit({ petugas_id, nama, peran, kode_wilayah: this.#wide(peran) }))
    }
    const { kode_kabkota } = this.#deps
    await runAct(this.#deps, this.#colleague('pusdatin'), (act) => insertFirstKuota(act, kode_kabkota, DASAR))
    this.#address = address
    this.#team = signIn(address, Object.fromEntries(tokens) as Parameters<typeof signIn>[1])
    return { admin: tokens.get('admin') ?? '', pusdatin: tokens.get('pusdatin') ?? '' }
  }

  /** Lets somebody in who wants to practise this role. The same name in the same role goes on where it was. */
  async enter(nama: string, peran: PeranPetugas): Promise<string> {
    const petugas_id = uuidFrom('latihan', 'peserta', nama.toLowerCase(), peran)
    return this.#admit({ petugas_id, nama, peran, kode_wilayah: this.#placeOf(petugas_id, peran) })
  }

  #admit(who: {
    petugas_id: string
    nama: string
    peran: PeranPetugas
    kode_wilayah: string
  }): Promise<string> {
    const { petugas_id, nama, ...role } = who
    const term = { mulai: '2022-01-01', sampai: null, dasar: DASAR }
    return runAct(this.#deps, SISTEM, async (act) => {
      await createPetugas(act, { petugas_id, nama })
      const penugasan_id = uuidFrom(petugas_id, role.peran)
      const program = role.peran === 'pemilik_program' ? PROGRAM : null
      await createPenugasan(act, { ...role, ...term, petugas_id, penugasan_id, program })
      return createToken(act, { petugas_id, hari: TOKEN_DAYS })
    })
  }

  /** Each learner of a village or district office has a place of their own. */
  #placeOf(petugas_id: string, peran: PeranPetugas): string {
    const village = this.#pickVillage(petugas_id, this.#deps.kode_kabkota)
    if (peran === 'operator_desa') return village
    return peran === 'camat' ? village.slice(0, 6) : this.#wide(peran)
  }

  #wide(peran: string): string {
    const { kode_kabkota } = this.#deps
    if (peran === 'provinsi') return kode_kabkota.slice(0, 2)
    return NATIONAL_ROLES.includes(peran) || peran === 'kemendagri' ? '' : kode_kabkota
  }

  /** A field officer of this exercise's own has looked up too many people; returns the hour to examine. */
  async #raiseAlarm(latihan_id: string, nama: string): Promise<string> {
    const role = { peran: 'petugas_lapangan' as const, kode_wilayah: this.#deps.kode_kabkota }
    const petugas_id = uuidFrom('latihan', 'diperiksa', latihan_id)
    await this.#admit({ petugas_id, nama, ...role })
    return lookUpMany(this.#deps, this.#actorOf(petugas_id, role))
  }

  #pickVillage(key: string, within: string): string {
    const { wilayah } = this.#deps
    const below = (kode: string): string[] =>
      kode.length === 10 ? [kode] : wilayah.children(kode).flatMap((one) => below(one.kode))
    return pick(below(within), key)
  }

  /** Starts an exercise, or starts it again, with a case of its own; returns the page where it begins. */
  async start({ petugas_id, tugas }: Actor, exercise: Exercise): Promise<string> {
    if (!this.#team || petugas_id === null) throw new Problem('latihan.disiapkan')
    const now = await runAct(this.#deps, SISTEM, async (act) => act.now)
    await this.#openWindows(this.#team, now)
    const latihan_id = uuid7(now)
    const kode_desa = this.#pickVillage(latihan_id, tugas[0] || this.#deps.kode_kabkota)
    const actors = { kepala: this.#colleague('kepala'), sistem: SISTEM }
    const resident = pick(this.#deps.residents, latihan_id)
    const scene = {
      ...{ team: this.#team, address: this.#address, latihan_id, resident, kode_desa },
      ...{ today: dateOf(now), bukti: exercise.bukti },
      draw: (id: string) => drawCase(this.#deps, actors, id),
      raiseAlarm: () => this.#raiseAlarm(latihan_id, resident.nama_lengkap),
      bulan: await runAct(this.#deps, SISTEM, findNextMonth),
    }
    const id = exercise.bahan ? await prepareCase(exercise.bahan, scene).catch(refuseEarly) : null
    const own = exercise.apa === READ ? latihan_id : id
    const objek = exercise.apaSaja ? null : own
    await runAct(this.#deps, SISTEM, (act) =>
      insertLatihan(act, { latihan_id, petugas_id, objek, kode_kabkota: this.#deps.kode_kabkota }, exercise),
    )
    return exercise.buka.replace('{id}', id ?? '').replace('{desa}', kode_desa)
  }

  /** The officer has read what an exercise asks them to read. */
  async noteRead(actor: Actor, kode: string): Promise<void> {
    const last = (await this.attempts(actor.petugas_id)).findLast((one) => one.kode === kode)
    if (!last) return
    const isi = { latihan_id: last.latihan_id }
    const kode_kabkota = this.#deps.kode_kabkota
    await runAct(this.#deps, actor, (act) =>
      recordAudit(act, { jenis: READ, kode_kabkota, subject_id: null, isi }),
    )
  }

  #colleague(name: OfficerName): Actor {
    const { peran } = OFFICERS[name]
    return this.#actorOf(uuidFrom('latihan', 'rekan', name), { peran, kode_wilayah: this.#wide(peran) })
  }

  #actorOf(petugas_id: string, role: { peran: string; kode_wilayah: string }): Actor {
    const found = actorOf(petugas_id, role.peran, [{ ...role, kabkota: null }])
    if (!found) throw new Error(`${role.peran} is no role`)
    return found
  }

  /** Every window is open on every day, so that people can practise whenever they have time. */
  async #openWindows({ pusdatin }: Team, now: Date): Promise<void> {
    const periode = periodeOf(now)
    for (const jendela of ['usulan', 'pengesahan'])
      await pusdatin.act('perpanjangan', 'extendWindow', `${jendela} ${periode}`, {
        ...{ nomor_surat: DASAR, jendela, periode, kode_kabkota: this.#deps.kode_kabkota },
        ...{ hari_pertama: `${periode}-01`, hari_terakhir: addDays(`${nextPeriode(periode)}-01`, -1) },
      })
  }

  /** The started exercises of one officer, or of everybody. */
  attempts(petugas_id: string | null): Promise<Attempt[]> {
    return runAct(this.#deps, SISTEM, (act) => findAttempts(act, petugas_id))
  }

  /** The exercise that an officer started last. */
  async findCoach({ petugas_id, peran }: Actor): Promise<Coach | null> {
    const last = (await this.attempts(petugas_id)).findLast((one) => one.peran === peran)
    const exercise = EXERCISES.find(({ kode }) => kode === last?.kode)
    if (!last || !exercise) return null
    return { ...exercise, isDone: last.selesai !== null, isReading: exercise.apa === READ }
  }
}

function refuseEarly(error: unknown): never {
  throw error instanceof MonthBroken ? new Problem('latihan.disiapkan') : error
}

/** Always the same one for the same key. */
function pick<T>(list: readonly T[], key: string): T {
  const found = list[Number.parseInt(uuidFrom('pilih', key).slice(0, 8), 16) % list.length]
  if (found === undefined) throw new RangeError('nothing to choose from')
  return found
}
