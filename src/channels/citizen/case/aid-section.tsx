import { tellDesil } from '../../../core/penduduk/desil.ts'
import { isRefused } from '../../../oversight/keberatan/contest-aid.ts'
import { tellSource } from '../../../records/individu/tell-facts.ts'
import type { Aid } from '../../../benefits/penetapan/find-aid.ts'
import { findAlasan } from '../../../benefits/program/alasan.ts'
import { criterionOf } from '../../../benefits/program/criterion.ts'
import { Tag } from '../../../platform/web/components/tag/tag.tsx'
import type { PageContext } from '../../../platform/web/page.tsx'
import { formatAngka, formatPeriode, formatTanggal } from '../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import type { AidPart } from './own-case.ts'
import { CONTEST, CORRECT, PaymentPart } from './payment-part.tsx'
import { sayProgram } from '../../../benefits/program/program-name.ts'
import { REPORT } from './report-section.tsx'
import { sayAlasan, saySyarat } from './reason-words.ts'

/** Which aid the person and their family get, how much, why or why not, and what they can do about it. */
export function AidSection(props: { context: PageContext; aid: AidPart; canContest: boolean }) {
  const { context, aid, canContest } = props
  const { bahasa } = context
  const { kasus, depan, umum } = wordsIn(bahasa)
  const { bantuan: kata } = kasus
  return (
    <section id="bantuan">
      <h2 class="govuk-heading-m">{kata.judul}</h2>
      <p class="govuk-body">
        {aid.isRecorded ? kata.tercatat : fill(kata.kata, { bulan: formatPeriode(bahasa, aid.periode) })}
      </p>
      {aid.list.map((one) => (
        <AidCard bahasa={bahasa} aid={one} canContest={canContest} />
      ))}
      {aid.desil && (
        <p class="govuk-body">
          {fill(kata.peringkat, {
            desil: tellDesil(aid.desil),
            sumber: tellSource(aid.desil.sumber),
            tanggal: formatTanggal(bahasa, aid.desil.tanggal),
          })}
        </p>
      )}
      <h3 class="govuk-heading-s">{kata.keliru}</h3>
      {canContest && (
        <p class="govuk-body">
          <a class="govuk-link" href={CONTEST}>
            {fill(kata.sampai, { tanggal: formatTanggal(bahasa, aid.contestUntil) })}
          </a>
        </p>
      )}
      <ul class="govuk-list govuk-list--bullet">
        {[
          [CORRECT, depan.keliru.data],
          ['/usul', umum.usulKaki],
          [REPORT, kasus.pembayaran.gugat.pengaduan],
          ['/aduan', umum.aduanKaki],
        ].map(([path = '', text], n) => (
          <li>
            {kata.cara[n]}{' '}
            <a class="govuk-link" href={path === REPORT ? path : addressOf(bahasa, path)}>
              {text}
            </a>
          </li>
        ))}
      </ul>
    </section>
  )
}

function AidCard(props: { bahasa: Bahasa; aid: AidPart['list'][number]; canContest: boolean }) {
  const { bahasa, aid, canContest } = props
  const { bantuan: kata } = wordsIn(bahasa).kasus
  const { program, isReceiving, alasan } = aid
  const words = sayAlasan(bahasa, findAlasan(alasan, program.program))
  const criterion = isReceiving ? null : criterionOf(program, alasan)
  const advice = aid.nasihat.map((kode) => sayAlasan(bahasa, findAlasan(kode)).ubah)
  return (
    <div class="kartu">
      <h3 class="govuk-heading-s">
        {sayProgram(bahasa, program.program)}{' '}
        {alasan !== 'program.berakhir' && (
          <Tag classes={isReceiving ? 'tanda--baik' : undefined}>
            {isReceiving ? kata.terima : kata.belum}
          </Tag>
        )}
      </h3>
      {isReceiving && <p class="govuk-body">{sayAmount(bahasa, aid)}</p>}
      <p class="govuk-body" lang={words.lang}>
        {words.kata} {alasan !== 'program.masuk_kuota' && advice.length === 0 && words.ubah}
      </p>
      {criterion && <p class="govuk-body">{saySyarat(bahasa, criterion)}</p>}
      {advice.length > 0 && <p class="govuk-body">{advice.join(' ')}</p>}
      {(isReceiving || aid.payments.length > 0) && (
        <PaymentPart
          bahasa={bahasa}
          payments={aid.payments}
          isMoney={['uang', 'belanja'].includes(program.file.bentuk)}
          canContest={canContest && isRefused(aid)}
        />
      )}
    </div>
  )
}

/** How much, how often, and through whom. A family that keeps its place until an officer has checked may count for nothing now. */
function sayAmount(bahasa: Bahasa, { program: { file, komponen }, jumlah }: Aid) {
  const { bantuan: kata } = wordsIn(bahasa).kasus
  const { penyaluran } = file
  const rupiah = `Rp${formatAngka('id', jumlah ?? 0)}`
  return (
    <>
      {jumlah !== null && jumlah > 0 && (
        <strong>
          {fill(kata.per[komponen.length > 0 ? 'tahun' : (file.jumlah?.per ?? 'tahun')], { jumlah: rupiah })}.
        </strong>
      )}{' '}
      {penyaluran &&
        fill(kata.bayar[penyaluran.irama], {
          lewat: penyaluran.lewat.map((way) => kata.lewat[way]).join(` ${kata.atau} `),
        })}
    </>
  )
}
