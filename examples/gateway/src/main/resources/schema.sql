create table if not exists site (id varchar(40) primary key, amperes integer not null);
