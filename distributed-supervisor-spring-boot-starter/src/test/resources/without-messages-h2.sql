DROP TABLE supervised_message;
