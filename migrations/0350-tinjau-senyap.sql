-- Earlier rules took a complaint such as "jangan dijawab tidak tahu" for a wish for silence. The words behind each
-- silence are read again, and an officer gets those that asked for none.
update senyap set ditinjau = false;
