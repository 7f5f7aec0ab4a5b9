import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { type Static, Type } from 'typebox'
import { pageContext } from '../../../platform/http/page-context.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findSensitive } from '../../../core/form/sensitive-text.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { addressOf, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { promiseTicket } from '../../../benefits/log/receipt/receipt-store.ts'
import {
  NO_SANGGAHAN,
  readSanggahanForm,
  SANGGAHAN_FIELDS,
} from '../../../oversight/sanggahan/typed-sanggahan.ts'
import {
  contestFor,
  findContestable,
  objectFor,
} from '../../../fieldwork/pendamping/client/contest-client.ts'
import {
  KeberatanReceipt,
  ContestPage,
  type Faults,
  KeberatanFields,
  SanggahanFields,
  sayRefusal,
  saySanggahanFaults,
} from '../../../fieldwork/pendamping/client/contest-form.tsx'
import { HandOverPage } from './correct-pages.tsx'
import { desaOf } from '../../../fieldwork/pendamping/pendamping.ts'
import { sendPlainPage } from '../frame.tsx'
import { type PendampingDeps, requirePendamping } from '../request-session.ts'
import { runForClient } from '../../../fieldwork/pendamping/run-pendamping.ts'

const SanggahanBody = Type.Object({ id: Uuid, ...SANGGAHAN_FIELDS })
const Short = Type.Optional(Type.String({ maxLength: 40 }))
const KeberatanBody = Type.Object({
  id: Uuid,
  tentang: Short,
  isi: Type.Optional(Type.String({ maxLength: 8000 })),
  setuju: Short,
  tersegel: Short,
  nama_pilihan: Type.Optional(Type.String({ maxLength: 200 })),
})
const Tiket = Type.Object({ tiket: Type.String({ maxLength: 40 }) })
const NO_KEBERATAN = { tentang: '', isi: '', setuju: '', tersegel: '', nama_pilihan: '' }

/** GET and POST /pendamping/sanggahan: somebody's objection, written down by a companion. */
export function addSanggahan(app: FastifyInstance, deps: PendampingDeps, bahasa: Bahasa): void {
  const path = '/pendamping/sanggahan'
  const { sanggah, kertas } = wordsIn(bahasa)
  const showForm = (
    request: FastifyRequest,
    typed: Required<Static<typeof SanggahanBody>>,
    faults: Faults = {},
  ) => {
    const shown = { context: pageContext(request), faults }
    return (
      <ContestPage
        {...shown}
        judul={sanggah.judul}
        pembuka={sanggah.pembuka}
        path={path}
        kembali="/pendamping"
        setuju={[kertas.diminta, typed.setuju === 'ya']}
        tombol={sanggah.kirim}
      >
        <input type="hidden" name="id" value={typed.id} />
        <SanggahanFields {...shown} typed={typed} desa={desaOf(deps.wilayah, requirePendamping(request))} />
      </ContestPage>
    )
  }
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  routes.get(addressOf(bahasa, path), async (request, reply) =>
    sendPlainPage(request, reply, showForm(request, { ...NO_SANGGAHAN, id: uuid7(new Date()) })),
  )
  routes.post(addressOf(bahasa, path), { schema: { body: SanggahanBody } }, async (request, reply) => {
    const body = { ...NO_SANGGAHAN, ...request.body }
    const pendamping = requirePendamping(request)
    const desa = desaOf(deps.wilayah, pendamping)
    const told = readSanggahanForm(body, (kode) => desa.some((one) => one.kode === kode))
    if (Array.isArray(told))
      return sendPlainPage(
        request,
        reply,
        showForm(request, body, saySanggahanFaults(bahasa, told, kertas.dimintaGalat)),
        422,
      )
    const receipt = await objectFor(deps, pendamping, body.id, told)
    const logged = { receipt: await promiseTicket(deps, receipt.tiket), alamat: deps.asal.origin }
    return sendPlainPage(
      request,
      reply,
      <HandOverPage
        context={pageContext(request)}
        judul={sanggah.terimaJudul}
        receipt={receipt}
        langkah={sanggah.terimaLangkah}
        logged={logged}
      />,
    )
  })
}

/** GET and POST /pendamping/kasus/:tiket/keberatan: a client's appeal. */
export function addKeberatan(app: FastifyInstance, deps: PendampingDeps, bahasa: Bahasa): void {
  const path = addressOf(bahasa, '/pendamping/kasus/:tiket/keberatan')
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  routes.get(path, { schema: { params: Tiket } }, async (request, reply) => {
    const typed = { ...NO_KEBERATAN, id: uuid7(new Date()) }
    return sendPlainPage(request, reply, await showKeberatan(deps, request, request.params.tiket, typed, {}))
  })
  routes.post(path, { schema: { params: Tiket, body: KeberatanBody } }, async (request, reply) => {
    const { params } = request
    const body = { ...NO_KEBERATAN, ...request.body }
    const faults = findFaults(bahasa, body) ?? (await sendKeberatan(deps, request, params.tiket, body))
    if (faults)
      return sendPlainPage(
        request,
        reply,
        await showKeberatan(deps, request, params.tiket, body, faults),
        422,
      )
    return sendPlainPage(
      request,
      reply,
      <KeberatanReceipt
        context={pageContext(request)}
        tiket={params.tiket}
        kembali={`/pendamping/kasus/${params.tiket}`}
      />,
    )
  })
}

async function showKeberatan(
  deps: PendampingDeps,
  request: FastifyRequest,
  tiket: string,
  typed: Required<Static<typeof KeberatanBody>>,
  faults: Faults,
): Promise<VNode> {
  const { nama, choices } = await runForClient(
    deps,
    requirePendamping(request),
    tiket,
    async (act, client) => ({
      nama: client.nama,
      choices: await findContestable(act, client),
    }),
  )
  if (choices.length === 0) throw new Problem('perkara.langkah_salah')
  const tentang = choices.length === 1 ? (choices[0] ?? '') : typed.tentang
  const shown = { context: pageContext(request), faults }
  const { kertas, kasus } = wordsIn(shown.context.bahasa)
  const { judul, petunjuk, tombol } = kasus.tindakan.aksi.submitKeberatan
  const kembali = `/pendamping/kasus/${tiket}`
  return (
    <ContestPage
      {...shown}
      judul={judul}
      pembuka={`${nama}. ${petunjuk}`}
      path={`${kembali}/keberatan`}
      kembali={kembali}
      setuju={[kertas.diminta, typed.setuju === 'ya']}
      tombol={tombol}
    >
      <input type="hidden" name="id" value={typed.id} />
      <KeberatanFields {...shown} typed={{ ...typed, tentang }} choices={choices} />
    </ContestPage>
  )
}

function findFaults(
  bahasa: Bahasa,
  { tentang, isi, setuju }: Required<Static<typeof KeberatanBody>>,
): Faults | null {
  const { kertas, kasus, usul, pendamping } = wordsIn(bahasa)
  const faults = {
    ...(tentang === '' && { tentang: usul.galat.pilih }),
    ...(isi.trim() === '' && { isi: kasus.tindakan.aksi.submitKeberatan.galat }),
    ...(findSensitive(isi).length > 0 && { isi: pendamping.baru.catatanGalat }),
    ...(setuju !== 'ya' && { setuju: kertas.dimintaGalat }),
  }
  return Object.keys(faults).length > 0 ? faults : null
}

async function sendKeberatan(
  deps: PendampingDeps,
  request: FastifyRequest,
  tiket: string,
  typed: Required<Static<typeof KeberatanBody>>,
): Promise<Faults | null> {
  try {
    await contestFor(deps, requirePendamping(request), tiket, typed)
    return null
  } catch (error) {
    return sayRefusal(pageContext(request).bahasa, error)
  }
}
