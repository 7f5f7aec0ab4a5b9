-- A programme's pages look for the few payment statuses that may call a payee dead or gone.
create index if not exists pembayaran_kabar on pembayaran (coalesce(disebut_id, individu_id))
  where keadaan in ('exclude_meninggal', 'lain');
