import { Readable } from 'node:stream'
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { XLSX_TYPE } from '../../../platform/lib/formats/xlsx-write.ts'
import { stepsOn, tanpaOf } from '../../../core/perkara/steps.ts'
import { isPeranPetugas } from '../../../core/petugas/petugas.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { isOffered, kindsOf, type OfficeDeps } from '../frame/office.ts'
import { runPage } from '../frame/run-page.ts'
import { say } from '../frame/words.ts'
import { progressCsv, progressXlsx } from './progress-files.ts'
import { PROGRESS, ProgressPage } from './progress-page.tsx'
import { PROGRESS_READERS, readProgress } from './progress-store.ts'
import type { Station } from './progress.ts'

const schema = {
  querystring: Type.Object({
    wilayah: Type.Optional(Type.String({ pattern: '^([0-9]{2}|[0-9]{4}|[0-9]{6}|[0-9]{10})$' })),
  }),
}

/** /petugas/kemajuan: what waits where, as a page, as CSV and as XLSX. */
export function addProgressPages(scope: FastifyInstance, deps: OfficeDeps): void {
  const typed = scope.withTypeProvider<TypeBoxTypeProvider>()
  const namaOf = (kode: string) => {
    if (kode === '') return say('nasional')
    // a case about a whole regency has no district
    return kode.endsWith('00')
      ? say('kemajuan.seluruh', { nama: deps.wilayah.nama(kode.slice(0, 4)) })
      : deps.wilayah.nama(kode)
  }
  const ownersOf = (luar: Act['luar']) => (station: Pick<Station, 'jenis' | 'status'>) =>
    tellOwner(deps, luar, station)

  typed.get(PROGRESS, { schema }, async (request, reply) => {
    const actor = requireReader(request)
    const html = await runPage(deps, request, async (act) => {
      const progress = await readProgress(act, request.query.wilayah)
      const frame = await readFrame(act, deps, atOf(request))
      const { kode, isPublicRule } = progress
      const open = kindsOf(deps.acts).filter(({ acts }) => acts.some((one) => isOffered(one, act)))
      const hrefOf = ({ jenis, status }: Pick<Station, 'jenis' | 'status'>) =>
        !isPublicRule && open.some(({ kind }) => kind.jenis === jenis)
          ? `/petugas/${jenis}?${new URLSearchParams({ status, bagian: 'semua', wilayah: kode })}`
          : undefined
      const above = [0, 2, 4, 6]
        .filter((length) => length < kode.length)
        .map((length) => kode.slice(0, length))
        .filter((one) => actor.tugas.some((own) => one.startsWith(own)))
      const shown = { frame, progress, now: act.now, namaOf, ownerOf: ownersOf(act.luar), hrefOf, above }
      return renderPage(<ProgressPage {...shown} />)
    })
    return sendAnswer(reply, htmlAnswer(html))
  })

  for (const [type, media, write] of [
    ['csv', 'text/csv; charset=utf-8', progressCsv],
    ['xlsx', XLSX_TYPE, progressXlsx],
  ] as const)
    typed.get(`${PROGRESS}.${type}`, { schema }, async (request, reply) => {
      const actor = requireReader(request)
      const [progress, now, luar] = await runAct(
        deps,
        actor,
        async (act) => [await readProgress(act, request.query.wilayah), act.now, act.luar] as const,
      )
      const body = Readable.from(write(progress, now, { namaOf, ownerOf: ownersOf(luar) }))
      const name = `kemajuan-${progress.kode || 'nasional'}.${type}`
      return sendDownload(reply, { name, type: media, body })
    })
}

function requireReader(request: FastifyRequest) {
  const actor = requireActor(request)
  if (!PROGRESS_READERS.includes(actor.peran)) throw new Problem('sesi.peran_salah')
  return actor
}

/** The roles or outside parties whose turn it is in a status; the program itself when no human has to act. */
function tellOwner(
  { acts }: OfficeDeps,
  luar: Act['luar'],
  { jenis, status }: Pick<Station, 'jenis' | 'status'>,
): string {
  const of = kindsOf(acts).find(({ kind }) => kind.jenis === jenis)
  const due = new Set(of?.acts.filter(({ aside }) => !aside).map(({ tindakan }) => tindakan))
  const single = new Set(of?.acts.map(({ tindakan }) => tindakan))
  const here = (of ? stepsOn(of.kind, luar) : []).filter(({ dari }) => dari === status)
  const own = here.filter(({ tindakan }) => due.has(tindakan))
  // where a party is absent, lists too wait for humans: first for the office, then for that party
  const lists = here.filter((step) => !single.has(step.tindakan) && tanpaOf(step) !== null)
  const letters = here.filter(({ tindakan }) => !single.has(tindakan))
  const steps = [own, lists.filter(({ peran }) => isPeranPetugas(peran)), lists, letters].find((some) =>
    some.some(({ peran }) => peran === 'luar' || isPeranPetugas(peran)),
  )
  const owners = (steps ?? []).flatMap(({ peran, kelas }) => {
    if (peran === 'luar') return say('pencatatan.ditunggu', { pihak: kelas })
    return isPeranPetugas(peran) ? say(`peran.${peran}`) : []
  })
  return [...new Set(owners)].join(', ') || say('kemajuan.otomatis')
}
