-- Optional, for PostgreSQL 14 or later with lz4. It speeds up the saves of children with large states.
-- It locks the table for a moment, and rewrites no row.
ALTER TABLE supervised_child ALTER COLUMN content SET COMPRESSION lz4;
