package io.quorate.search.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.redis.search.Language;
import org.junit.jupiter.api.Test;

class StemmerTest {
    @Test
    void everyLanguageHasAStemmer() {
        for (Language language : Language.values()) {
            assertThat(new Stemmer(language).stem(Bytes.utf8("x"))).isEqualTo(Bytes.utf8("x"));
        }
    }

    @Test
    void theLatinWordsOfAChineseTextHaveEnglishStems() {
        assertThat(new Stemmer(Language.CHINESE).stem(Bytes.utf8("running"))).isEqualTo(Bytes.utf8("run"));
    }
}
