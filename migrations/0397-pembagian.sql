-- The row of unplanned aid that a tick is about. It divides a month's payments among its hand-outs, and changes no sum.
alter table pembayaran add column nama_id uuid;
